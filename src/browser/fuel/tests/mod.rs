//! What is refused, and that the rest stays valid. `tests/page/views/program/limits.test.mjs` runs metered files.

mod generated;
mod go;

use crate::{FEATURES, Refusal, meter};
use generated::{check, file_from, interface};
use wasm_encoder::{EntityType, ImportSection, MemorySection, MemoryType, Module, TypeSection};

fn random_bytes(seed: u64, length: usize) -> Vec<u8> {
    let mut state = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    let mut bytes = Vec::new();
    for _ in 0..length {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        bytes.push((state >> 56) as u8);
    }
    bytes
}

fn random_file(seed: u64) -> Vec<u8> {
    file_from(&random_bytes(seed, 8_000)).expect("a module")
}

#[test]
fn random_files_stay_valid_and_pay_for_every_loop() {
    for seed in 0..100 {
        let file = random_file(seed);
        assert!(check(&file), "seed {seed}: {:?}", meter(&file));
    }
}

#[test]
fn a_damaged_file_is_refused_or_stays_valid() {
    let files = Vec::from_iter((0..20).map(random_file));
    let mut accepted = 0;
    for seed in 0..2_000 {
        let mut file = files[seed as usize % files.len()].clone();
        let random = random_bytes(seed, 3);
        let place = usize::from(u16::from_le_bytes([random[0], random[1]])) % file.len();
        file[place] = random[2];
        accepted += u32::from(check(&file));
    }
    assert!((100..1_900).contains(&accepted), "{accepted} of the damaged files are accepted");
}

#[test]
fn a_file_that_is_cut_off_is_refused() {
    let file = interface(1);
    assert!(check(&file));
    for length in 0..file.len() {
        assert!(meter(&file[..length]).is_err(), "{length} bytes");
    }
}

#[test]
fn imports_are_refused_by_name() {
    let mut types = TypeSection::new();
    types.ty().function([], []);
    let mut imports = ImportSection::new();
    imports.import("env", "now", EntityType::Function(0)).import("wasi", "random\nget", EntityType::Function(0));
    let mut module = Module::new();
    module.section(&types).section(&imports);
    assert_eq!(meter(&module.finish()), Err(Refusal::Imports(vec!["env.now".to_owned(), "wasi.randomget".to_owned()])));
}

#[test]
fn missing_exports_are_refused_by_name() {
    let all = vec!["memory", "netsplit_input", "netsplit_answer", "netsplit_output"];
    assert_eq!(meter(&Module::new().finish()), Err(Refusal::Exports(all)));
}

#[test]
fn a_memory_may_start_with_128_mib_and_no_more() {
    assert!(check(&interface(2048)));
    assert_eq!(meter(&interface(2049)), Err(Refusal::Memory));
}

#[test]
fn a_shared_or_64_bit_memory_is_refused() {
    for (shared, memory64) in [(true, false), (false, true)] {
        let mut memories = MemorySection::new();
        memories.memory(MemoryType { minimum: 1, maximum: Some(1), memory64, shared, page_size_log2: None });
        let mut module = Module::new();
        module.section(&memories);
        assert!(matches!(meter(&module.finish()), Err(Refusal::Invalid(_))));
    }
}
