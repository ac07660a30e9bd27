//! Turns the end of a block into a function of its own, which is the opposite of inlining.

use std::{collections::BTreeSet, ops::Range};

use wasm_encoder::{BlockType, FuncType, Instruction, ValType};

use crate::{
    flow::{Flow, Locals, labels},
    module::{Function, Op},
};

/// Code from some instruction to the end of its block. It can only be entered at its start.
pub struct Region {
    pub range: Range<usize>,
    /// The locals that its function gets as parameters, and those that it only uses itself.
    inputs: Vec<u32>,
    temporaries: Vec<u32>,
    /// The locals that its function returns.
    outputs: Vec<u32>,
    /// The labels that it can leave to, as seen from its start. If there are several, its function also returns which one
    /// it took.
    exits: Vec<u32>,
}

impl Region {
    /// Returns the region that starts at this position. Returns `None` if values would have to enter or leave it on the stack.
    pub fn starting_at(start: usize, code: &[Op], flow: &Flow) -> Option<Self> {
        if !code[start].is_stack_empty {
            return None;
        }
        let range = start..flow.arm_end(code, start);
        let (mut exits, mut used, mut written) = (BTreeSet::new(), 0, 0);
        if code[range.end].is_reachable {
            // Reaching the end of a block is like a branch to it, but that would repeat a loop.
            if flow.block(start, 0).loop_start.is_some() {
                return None;
            }
            exits.insert(0);
        }
        for (op, depth) in with_depths(&code[range.clone()]) {
            match op.instruction {
                Instruction::LocalGet(local) => used |= 1 << local,
                Instruction::LocalSet(local) | Instruction::LocalTee(local) => written |= 1 << local,
                Instruction::Return => _ = exits.insert(flow.depth(start)),
                ref other => exits.extend(labels(other).iter().filter_map(|label| label.checked_sub(depth))),
            }
        }
        if exits.iter().any(|&label| flow.block(start, label).has_results) {
            return None;
        }
        let live_after = exits.iter().fold(0, |live, &label| live | flow.live_after_branch(start, label));
        Some(Self {
            range,
            inputs: members((used | written) & flow.live[start]),
            temporaries: members((used | written) & !flow.live[start]),
            outputs: members(written & live_after),
            exits: exits.into_iter().collect(),
        })
    }

    /// How many locals and labels a call has to name.
    pub fn connections(&self) -> usize {
        self.inputs.len() + self.outputs.len() + self.exits.len()
    }

    /// The type of the region's function. `locals` are the types of the original function's parameters and locals.
    pub fn signature(&self, locals: &[ValType]) -> FuncType {
        let exit = (self.exits.len() > 1).then_some(ValType::I32);
        FuncType::new(types(&self.inputs, locals), exit.into_iter().chain(types(&self.outputs, locals)))
    }

    /// The region as a function. It has one block per exit around the original code.
    pub fn function<'a>(&self, type_index: u32, code: &[Op<'a>], locals: &[ValType]) -> Function<'a> {
        let all_locals = [&self.inputs[..], &self.temporaries].concat();
        let local = |old| index_of(&all_locals, old);
        let mut body = vec![Op::from(Instruction::Block(BlockType::Empty)); self.exits.len()];
        for (op, depth) in with_depths(&code[self.range.clone()]) {
            let label = |old: u32| old.checked_sub(depth).map_or(old, |exit| depth + index_of(&self.exits, exit));
            let instruction = match &op.instruction {
                Instruction::LocalGet(old) => Instruction::LocalGet(local(*old)),
                Instruction::LocalSet(old) => Instruction::LocalSet(local(*old)),
                Instruction::LocalTee(old) => Instruction::LocalTee(local(*old)),
                Instruction::Br(old) => Instruction::Br(label(*old)),
                Instruction::BrIf(old) => Instruction::BrIf(label(*old)),
                Instruction::BrTable(old, default) => {
                    Instruction::BrTable(old.iter().copied().map(label).collect(), label(*default))
                }
                // The function's body is the outermost block, so it's the last exit.
                Instruction::Return => Instruction::Br(depth + self.exits.len() as u32 - 1),
                other => other.clone(),
            };
            body.push(Op { instruction, ..*op });
        }
        let mut returns = Vec::new();
        for exit in 0..self.exits.len() {
            returns.push(Instruction::End);
            returns.extend((self.exits.len() > 1).then_some(Instruction::I32Const(exit as i32)));
            returns.extend(self.outputs.iter().map(|&output| Instruction::LocalGet(local(output))));
            returns.push(Instruction::Return);
        }
        body.extend(returns.into_iter().chain([Instruction::End]).map(Op::from));
        Function { locals: types(&self.temporaries, locals).collect(), code: body, ..Function::new(type_index, []) }
    }

    /// The code that replaces the region. `call` calls its function.
    pub fn replacement<'a>(&self, call: Instruction<'a>) -> Vec<Instruction<'a>> {
        let mut code: Vec<_> = self.inputs.iter().copied().map(Instruction::LocalGet).chain([call]).collect();
        code.extend(self.outputs.iter().rev().copied().map(Instruction::LocalSet));
        code.push(match &self.exits[..] {
            [] => Instruction::Unreachable,
            [only] => Instruction::Br(*only),
            [others @ .., last] => Instruction::BrTable(others.to_vec().into(), *last),
        });
        code
    }
}

/// Pairs each instruction with the number of blocks around it that begin in `code`.
fn with_depths<'a, 'b>(code: &'b [Op<'a>]) -> impl Iterator<Item = (&'b Op<'a>, u32)> {
    code.iter().scan(0, |depth, op| {
        let before = *depth;
        match op.instruction {
            Instruction::Block(_) | Instruction::Loop(_) | Instruction::If(_) => *depth += 1,
            Instruction::End => *depth -= 1,
            _ => {}
        }
        Some((op, before))
    })
}

fn members(set: Locals) -> Vec<u32> {
    (0..Locals::BITS - set.leading_zeros()).filter(|local| set >> local & 1 == 1).collect()
}

fn types(chosen: &[u32], locals: &[ValType]) -> impl Iterator<Item = ValType> {
    chosen.iter().map(|&local| locals[local as usize])
}

fn index_of(list: &[u32], item: u32) -> u32 {
    list.iter().position(|other| *other == item).expect("the region's lists are complete") as u32
}
