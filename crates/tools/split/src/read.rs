//! Reads a module from its binary format.

use anyhow::{Context, Result, bail, ensure};
use wasm_encoder::{
    BlockType, Instruction, MemArg,
    reencode::{self, Reencode, RoundtripReencoder},
};
use wasmparser::{
    ConstExpr, DataKind, ElementItems, ElementKind, FuncToValidate, FunctionBody, KnownCustom, Name, Operator, Parser,
    Payload, TypeRef, ValidPayload, Validator, ValidatorResources,
};

use crate::{
    module::{Function, Module, Op},
    part::Part,
};

/// Reads and validates a module.
pub fn read(bytes: &[u8]) -> Result<Module<'_>> {
    let (mut module, mut validator) = (Module::default(), Validator::new());
    for payload in Parser::new(0).parse_all(bytes) {
        let payload = payload?;
        match validator.payload(&payload)? {
            ValidPayload::Func(signature, body) => {
                let function = &mut module.functions[signature.index as usize];
                read_code(function, signature, &body)?;
            }
            _ => read_section(&mut module, payload)?,
        }
    }
    Ok(module)
}

fn read_section<'a>(module: &mut Module<'a>, payload: Payload<'a>) -> Result<()> {
    let convert = &mut RoundtripReencoder;
    match payload {
        Payload::TypeSection(types) => {
            for function_type in types.into_iter_err_on_gc_types() {
                module.types.push(convert.func_type(function_type?)?);
            }
        }
        Payload::ImportSection(imports) => {
            for import in imports.into_imports() {
                let import = import?;
                let TypeRef::Func(type_index) = import.ty else { bail!("the import {} isn't a function", import.name) };
                module.add(Function::imported(type_index, import.module, import.name));
            }
        }
        Payload::FunctionSection(types) => {
            for type_index in types {
                module.add(Function::new(type_index?, []));
            }
        }
        Payload::TableSection(tables) => {
            for table in tables {
                module.tables.push(convert.table_type(table?.ty)?);
            }
        }
        Payload::MemorySection(memories) => {
            for memory in memories {
                module.memories.push(convert.memory_type(memory?)?);
            }
        }
        Payload::GlobalSection(globals) => {
            for global in globals {
                let global = global?;
                module.globals.push((convert.global_type(global.ty)?, convert.const_expr(global.init_expr)?));
            }
        }
        Payload::ExportSection(exports) => {
            for export in exports {
                let export = export?;
                module.exports.push((export.name.into(), convert.export_kind(export.kind)?, export.index));
            }
        }
        Payload::ElementSection(elements) => {
            for element in elements {
                let element = element?;
                let (ElementKind::Active { table_index: None | Some(0), offset_expr }, ElementItems::Functions(items)) =
                    (element.kind, element.items)
                else {
                    bail!("an element segment isn't a list of functions for table 0");
                };
                for (slot, function) in (offset(&offset_expr)?..).zip(items) {
                    module.slots.insert(slot, function?);
                }
            }
        }
        Payload::DataSection(segments) => {
            for segment in segments {
                let segment = segment?;
                module.data.push((address(&segment.kind)?, segment.data.to_vec()));
            }
        }
        Payload::CustomSection(section) => {
            let KnownCustom::Name(subsections) = section.as_known() else { return Ok(()) };
            for subsection in subsections {
                let Name::Function(names) = subsection? else { continue };
                for name in names {
                    let name = name?;
                    module.functions[name.index as usize].name = name.name;
                }
            }
        }
        Payload::StartSection { .. } => bail!("a start function isn't supported"),
        _ => {}
    }
    Ok(())
}

/// The address of a data segment.
pub fn address(kind: &DataKind) -> Result<u32> {
    let DataKind::Active { memory_index: 0, offset_expr } = kind else { bail!("a data segment isn't for memory 0") };
    offset(offset_expr)
}

fn offset(expression: &ConstExpr) -> Result<u32> {
    let Operator::I32Const { value } = expression.get_operators_reader().read()? else {
        bail!("an offset isn't a constant")
    };
    Ok(value.cast_unsigned())
}

fn read_code<'a>(
    function: &mut Function<'a>,
    signature: FuncToValidate<ValidatorResources>,
    body: &FunctionBody<'a>,
) -> Result<()> {
    let mut validator = signature.into_validator(Default::default());
    validator.read_locals(&mut body.get_binary_reader())?;
    for locals in body.get_locals_reader()? {
        let (count, kind) = locals?;
        function.locals.extend(vec![RoundtripReencoder.val_type(kind)?; count as usize]);
    }
    let mut operators = body.get_operators_reader()?;
    while !operators.eof() {
        let (operator, position) = operators.read_with_offset()?;
        let block = validator.get_control_frame(0).context("code after the end of a function")?;
        let (is_stack_empty, is_reachable) =
            (validator.operand_stack_height() as usize == block.height, !block.unreachable);
        validator.op(position, &operator)?;
        let mut offset = MemoryOffset(None);
        let instruction = offset.instruction(operator)?;
        ensure!(is_supported(&instruction), "{instruction:?} isn't supported");
        let constant =
            if let Instruction::I32Const(value) = instruction { Some(value.cast_unsigned()) } else { offset.0 };
        let bytes = usize::try_from(operators.original_position() - position)?;
        function.code.push(Op { instruction, bytes, part: Part::REST, constant, is_stack_empty, is_reachable });
    }
    Ok(())
}

/// Other instructions with functions, types or labels would need changes when code moves.
fn is_supported(instruction: &Instruction) -> bool {
    use Instruction::*;
    match instruction {
        Block(results) | Loop(results) | If(results) => !matches!(results, BlockType::FunctionType(_)),
        CallIndirect { table_index, .. } => *table_index == 0,
        RefFunc(_) | ReturnCall(_) | ReturnCallIndirect { .. } | Try(_) | TryTable(..) => false,
        _ => true,
    }
}

/// Converts an instruction, and keeps its offset if it's a load or a store.
struct MemoryOffset(Option<u32>);

impl Reencode for MemoryOffset {
    type Error = std::convert::Infallible;

    fn mem_arg(&mut self, argument: wasmparser::MemArg) -> Result<MemArg, reencode::Error> {
        self.0 = argument.offset.try_into().ok();
        reencode::utils::mem_arg(self, argument)
    }
}
