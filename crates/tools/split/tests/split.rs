//! Random programs do the same after they were split at random. Node.js runs them.

use std::{fs, path::Path, process::Command};

use quorum_split::{Part, Program, Symbols};
use rand::{RngExt, SeedableRng, rngs::Xoshiro256PlusPlus};
use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, ElementSection, Elements, ExportKind, ExportSection, Function, FunctionSection,
    GlobalSection, GlobalType, Instruction, Instruction::*, MemorySection, MemoryType, Module, RefType, TableSection,
    TableType, TypeSection, ValType,
};

const PROGRAMS: u64 = 300;
const FUNCTIONS: u32 = 5;
/// The first two are the parameters.
const LOCALS: u32 = 6;
/// The globals: a hash of everything that the program has observed, and how many more times loops can repeat.
const TRACE: u32 = 0;
const FUEL: u32 = 1;

#[test]
fn a_split_program_does_the_same_as_the_whole() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("split");
    fs::create_dir_all(&folder).expect("a folder");
    for seed in 0..PROGRAMS {
        let mut random = Xoshiro256PlusPlus::seed_from_u64(seed);
        let whole = program(&mut random);
        let mut program = Program::read(&whole).expect("a valid program");
        program.set_hits(|_| Part::ALL[random.random_range(0..7_usize).saturating_sub(3)]);
        let parts = program.split(&Symbols::default(), true).unwrap_or_else(|why| panic!("program {seed}: {why:#}"));
        for (name, file) in Part::ALL.map(Part::name).into_iter().zip(parts).chain([("whole", whole)]) {
            fs::write(folder.join(format!("{seed}_{name}.wasm")), file).expect("a file");
        }
    }
    let output = Command::new("node").arg("tests/compare.js").arg(&folder).arg(PROGRAMS.to_string()).output();
    let output = output.expect("Node.js is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let loads: u64 = String::from_utf8_lossy(&output.stdout).trim().parse().expect("a number");
    assert!(loads > 10 * PROGRAMS, "only {loads} calls had to load a part");
}

/// A program whose even functions return a number, and whose odd ones don't. Each can call the later ones.
fn program(random: &mut Xoshiro256PlusPlus) -> Vec<u8> {
    let (mut types, mut functions, mut code) = (TypeSection::new(), FunctionSection::new(), CodeSection::new());
    types.ty().function([ValType::I32; 2], [ValType::I32]);
    types.ty().function([ValType::I32; 2], []);
    for index in 0..FUNCTIONS {
        let mut writer = Writer { random, index, code: Vec::new() };
        writer.statements(0);
        writer.code.extend([GlobalGet(TRACE), LocalGet(0), I32Add, LocalGet(1), I32Xor, GlobalSet(TRACE)]);
        writer.leave();
        let mut function = Function::new([(LOCALS - 2, ValType::I32)]);
        writer.code.iter().chain([&End]).for_each(|instruction| _ = function.instruction(instruction));
        functions.function(index % 2);
        code.function(&function);
    }
    let (mut tables, mut memories, mut globals) = (TableSection::new(), MemorySection::new(), GlobalSection::new());
    let slots = u64::from(FUNCTIONS);
    tables.table(TableType {
        element_type: RefType::FUNCREF,
        table64: false,
        minimum: slots,
        maximum: Some(slots),
        shared: false,
    });
    memories.memory(MemoryType { minimum: 0, maximum: None, memory64: false, shared: false, page_size_log2: None });
    for value in [0, 200] {
        globals
            .global(GlobalType { val_type: ValType::I32, mutable: true, shared: false }, &ConstExpr::i32_const(value));
    }
    let (mut exports, mut elements) = (ExportSection::new(), ElementSection::new());
    exports.export("run", ExportKind::Func, 0).export("trace", ExportKind::Global, TRACE);
    elements.active(None, &ConstExpr::i32_const(0), Elements::Functions((0..FUNCTIONS).collect()));
    let mut module = Module::new();
    module.section(&types).section(&functions).section(&tables).section(&memories).section(&globals);
    module.section(&exports).section(&elements).section(&code);
    module.finish()
}

struct Writer<'a> {
    random: &'a mut Xoshiro256PlusPlus,
    index: u32,
    code: Vec<Instruction<'static>>,
}

impl Writer<'_> {
    /// `depth` is the number of blocks around the statements.
    fn statements(&mut self, depth: u32) {
        for _ in 0..self.random.random_range(2..8) {
            let [a, b, c] = [(); 3].map(|()| self.random.random_range(0..LOCALS));
            let [label, other] = [(); 2].map(|()| self.random.random_range(0..depth.max(1)));
            let number = I32Const(self.random.random_range(1..1 << 20));
            let condition = [LocalGet(a), GlobalGet(TRACE), I32Xor, I32Popcnt, I32Const(1), I32And];
            let callee = self.random.random_range(self.index + 1..=FUNCTIONS);
            match self.random.random_range(0..12) {
                0 | 1 if depth < 4 => self.block([Block(BlockType::Empty)], depth),
                2 if depth < 4 => {
                    self.code.extend([
                        Loop(BlockType::Empty),
                        GlobalGet(FUEL),
                        I32Eqz,
                        If(BlockType::Empty),
                        Unreachable,
                        End,
                    ]);
                    self.block([GlobalGet(FUEL), I32Const(1), I32Sub, GlobalSet(FUEL)], depth);
                }
                3 if depth < 4 => {
                    self.code.extend(condition.into_iter().chain([If(BlockType::Empty)]));
                    self.statements(depth + 1);
                    self.block((a < 3).then_some(Else), depth);
                }
                4 | 5 if depth > 0 => self.code.extend(condition.into_iter().chain([BrIf(label)])),
                6 if depth > 1 && a < 2 => {
                    return self.code.extend(condition.into_iter().chain([BrTable(vec![label].into(), other)]));
                }
                6 if depth > 1 && a == 2 => return self.leave(),
                7 if callee < FUNCTIONS => {
                    let by_slot = [I32Const(callee as i32), CallIndirect { type_index: callee % 2, table_index: 0 }];
                    self.code.extend([LocalGet(a), LocalGet(b)]);
                    self.code.extend(if c < 3 { vec![Call(callee)] } else { by_slot.to_vec() });
                    self.code.extend((callee % 2 == 0).then_some(LocalSet(c)));
                }
                8 | 9 => self.code.extend([LocalGet(a), number, I32Add, LocalTee(b), I32Popcnt, LocalSet(c)]),
                _ => self.code.extend([
                    GlobalGet(TRACE),
                    I32Const(31),
                    I32Mul,
                    LocalGet(a),
                    I32Add,
                    number,
                    I32Xor,
                    GlobalSet(TRACE),
                ]),
            }
        }
    }

    fn block(&mut self, start: impl IntoIterator<Item = Instruction<'static>>, depth: u32) {
        self.code.extend(start);
        self.statements(depth + 1);
        self.code.push(End);
    }

    fn leave(&mut self) {
        self.code.extend(self.index.is_multiple_of(2).then(|| LocalGet(self.random.random_range(0..LOCALS))));
        self.code.push(Return);
    }
}
