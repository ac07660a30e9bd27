//! A file or a zip from a course system.
#![no_main]

use libfuzzer_sys::{fuzz_mutator, fuzz_target};

fuzz_target!(|data: &[u8]| quorum_tests::hostile::upload(data));
fuzz_mutator!(|data: &mut [u8], size: usize, size_max: usize, seed: u32| {
    quorum_fuzz::change(data, size, size_max, seed, quorum_fuzz::mutate)
});
