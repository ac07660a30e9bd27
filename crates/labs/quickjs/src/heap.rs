//! An allocator with a limit. QuickJS has a limit of its own, but that doesn't work in WebAssembly.

use std::{cell::Cell, ptr::null_mut, rc::Rc};

use rquickjs::allocator::{Allocator, RustAllocator};

/// The most memory that a sandbox can use, in bytes.
const BYTES_MAX: usize = 16 << 20;

#[derive(Default)]
pub struct LimitedHeap {
    used: usize,
    /// Whether an allocation was refused. JavaScript can catch the error, so it has to be remembered here.
    pub is_exhausted: Rc<Cell<bool>>,
}

impl LimitedHeap {
    fn has_room(&self, bytes: usize) -> bool {
        let fits = self.used.saturating_add(bytes) <= BYTES_MAX;
        self.is_exhausted.set(self.is_exhausted.get() || !fits);
        fits
    }

    /// Counts a block that `RustAllocator` has just returned.
    fn count(&mut self, block: *mut u8) -> *mut u8 {
        if !block.is_null() {
            // SAFETY: the block comes from `RustAllocator`.
            self.used += unsafe { RustAllocator::usable_size(block) };
        }
        block
    }
}

// SAFETY: every block comes from `RustAllocator` and goes back to it. The only other result is null, which is allowed.
unsafe impl Allocator for LimitedHeap {
    fn alloc(&mut self, size: usize) -> *mut u8 {
        if self.has_room(size) { self.count(RustAllocator.alloc(size)) } else { null_mut() }
    }

    fn calloc(&mut self, count: usize, size: usize) -> *mut u8 {
        if self.has_room(count.saturating_mul(size)) {
            self.count(RustAllocator.calloc(count, size))
        } else {
            null_mut()
        }
    }

    unsafe fn dealloc(&mut self, block: *mut u8) {
        // SAFETY: the caller guarantees that the block comes from this allocator.
        unsafe {
            self.used -= RustAllocator::usable_size(block);
            RustAllocator.dealloc(block);
        }
    }

    unsafe fn realloc(&mut self, block: *mut u8, size: usize) -> *mut u8 {
        // SAFETY: the caller guarantees that the block comes from this allocator.
        let before = unsafe { RustAllocator::usable_size(block) };
        if !self.has_room(size.saturating_sub(before)) {
            return null_mut();
        }
        // SAFETY: as above.
        let moved = unsafe { RustAllocator.realloc(block, size) };
        if !moved.is_null() {
            self.used -= before;
        }
        self.count(moved)
    }

    unsafe fn usable_size(block: *mut u8) -> usize {
        // SAFETY: the caller guarantees that the block comes from this allocator.
        unsafe { RustAllocator::usable_size(block) }
    }
}
