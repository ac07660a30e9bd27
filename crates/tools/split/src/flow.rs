//! The control flow of one function: its blocks, and where its locals are live.

use wasm_encoder::{BlockType, Instruction};

use crate::module::Op;

/// A set of locals, with one bit each.
pub type Locals = u128;

/// A `block`, a `loop`, an `if`, or the function's body.
#[derive(Clone, Copy)]
pub struct Block {
    /// The block that contains it. The body contains itself.
    parent: usize,
    /// The position of its `end`.
    end: usize,
    /// The position of its first instruction, if it's a loop.
    pub loop_start: Option<usize>,
    pub has_results: bool,
}

pub struct Flow {
    blocks: Vec<Block>,
    /// For each instruction, the innermost block that contains it.
    innermost: Vec<usize>,
    /// For each instruction, the locals whose values from before it can still be read.
    pub live: Vec<Locals>,
}

impl Flow {
    /// Analyzes the code of a function whose locals fit into [`Locals`].
    pub fn of(code: &[Op], has_results: bool) -> Self {
        let mut blocks = vec![Block { parent: 0, end: 0, loop_start: None, has_results }];
        let (mut innermost, mut current) = (Vec::new(), 0);
        for (at, op) in code.iter().enumerate() {
            innermost.push(current);
            match op.instruction {
                Instruction::Block(results) | Instruction::Loop(results) | Instruction::If(results) => {
                    let loop_start = matches!(op.instruction, Instruction::Loop(_)).then_some(at + 1);
                    blocks.push(Block {
                        parent: current,
                        end: 0,
                        loop_start,
                        has_results: !matches!(results, BlockType::Empty),
                    });
                    current = blocks.len() - 1;
                }
                Instruction::End => {
                    blocks[current].end = at;
                    current = blocks[current].parent;
                }
                _ => {}
            }
        }
        let mut flow = Self { blocks, innermost, live: vec![0; code.len() + 1] };
        while flow.update_live(code) {}
        flow
    }

    /// The block that a branch at this position names with this label.
    pub fn block(&self, at: usize, label: u32) -> Block {
        self.blocks[(0..label).fold(self.innermost[at], |block, _| self.blocks[block].parent)]
    }

    /// The label of the function's body at this position. It's also the number of blocks around that position.
    pub fn depth(&self, at: usize) -> u32 {
        let outer = |&block: &usize| (block != 0).then(|| self.blocks[block].parent);
        std::iter::successors(Some(self.innermost[at]), outer).count() as u32 - 1
    }

    /// The position of the `else` or `end` that ends the innermost block around this position.
    pub fn arm_end(&self, code: &[Op], from: usize) -> usize {
        let is_else = |&at: &usize| {
            matches!(code[at].instruction, Instruction::Else) && self.innermost[at] == self.innermost[from]
        };
        let end = self.block(from, 0).end;
        (from..end).find(is_else).unwrap_or(end)
    }

    /// The locals that are live after a branch from this position to this label.
    pub fn live_after_branch(&self, at: usize, label: u32) -> Locals {
        let block = self.block(at, label);
        self.live[block.loop_start.unwrap_or(block.end + 1)]
    }

    /// One backward pass of liveness analysis. Returns whether it changed anything, which loops can cause.
    fn update_live(&mut self, code: &[Op]) -> bool {
        let mut has_changed = false;
        for (at, op) in code.iter().enumerate().rev() {
            let next = self.live[at + 1];
            let branches =
                labels(&op.instruction).iter().fold(0, |live, &label| live | self.live_after_branch(at, label));
            let live = match op.instruction {
                Instruction::LocalGet(local) => next | 1 << local,
                Instruction::LocalSet(local) | Instruction::LocalTee(local) => next & !(1 << local),
                Instruction::If(_) => next | self.live[self.arm_end(code, at + 1) + 1],
                Instruction::Else => self.live_after_branch(at, 0),
                Instruction::Br(_) | Instruction::BrTable(..) | Instruction::Return | Instruction::Unreachable => {
                    branches
                }
                _ => next | branches,
            };
            has_changed |= std::mem::replace(&mut self.live[at], live) != live;
        }
        has_changed
    }
}

/// The labels that an instruction can branch to.
pub fn labels(instruction: &Instruction) -> Vec<u32> {
    match instruction {
        Instruction::Br(label) | Instruction::BrIf(label) => vec![*label],
        Instruction::BrTable(labels, default) => [labels, &[*default][..]].concat(),
        _ => Vec::new(),
    }
}
