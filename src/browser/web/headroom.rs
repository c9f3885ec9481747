//! Grows a large memory in large steps.
//!
//! The allocator asks for 64 KiB at a time, and Node's engine answers each growth of a large memory with a garbage collection.

use std::arch::wasm32::memory_size;
use std::cell::Cell;
use std::hint::black_box;

const PAGE_BYTES: usize = 1 << 16;
/// A memory up to this size needs no help: 32 MiB.
const SMALL_PAGES: usize = 512;

thread_local! {
    static SEEN_PAGES: Cell<usize> = const { Cell::new(SMALL_PAGES) };
}

/// If the memory has grown since the last call, gives the allocator a further quarter. Pages that nothing has touched take no room.
pub(super) fn keep() {
    let pages = memory_size::<0>();
    if pages <= SEEN_PAGES.get() {
        return;
    }
    let mut block: Vec<u8> = Vec::new();
    // Near 4 GiB this fails, and the allocator goes on in small steps.
    _ = block.try_reserve_exact(pages / 4 * PAGE_BYTES);
    black_box(&block);
    SEEN_PAGES.set(memory_size::<0>());
}
