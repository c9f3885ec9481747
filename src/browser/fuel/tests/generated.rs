//! Random program files, and the properties of their metered forms. The tests and the fuzz target share this file.

use super::{FEATURES, meter};
use arbitrary::Unstructured;
use wasm_encoder::{CodeSection, ExportKind, ExportSection, Function, FunctionSection, MemorySection, MemoryType, Module};
use wasm_encoder::{TypeSection, ValType};
use wasmparser::{Operator, Parser, Payload, Validator, WasmFeatures};

/// The exports that a file must have, with empty bodies.
pub(crate) fn interface(pages: u64) -> Vec<u8> {
    let mut types = TypeSection::new();
    types.ty().function([ValType::I32], [ValType::I32]);
    types.ty().function([], []);
    types.ty().function([], [ValType::I32]);
    let mut functions = FunctionSection::new();
    let mut exports = ExportSection::new();
    let mut code = CodeSection::new();
    for (index, name) in (0..).zip(["netsplit_input", "netsplit_answer", "netsplit_output"]) {
        functions.function(index);
        exports.export(name, ExportKind::Func, index);
        let mut body = Function::new([]);
        body.instructions().unreachable().end();
        code.function(&body);
    }
    let mut memories = MemorySection::new();
    memories.memory(MemoryType { minimum: pages, maximum: None, memory64: false, shared: false, page_size_log2: None });
    exports.export("memory", ExportKind::Memory, 0);
    let mut module = Module::new();
    module.section(&types).section(&functions).section(&memories).section(&exports).section(&code);
    module.finish()
}

/// A valid module with those exports and random code.
pub(crate) fn file_from(bytes: &[u8]) -> Option<Vec<u8>> {
    let config = wasm_smith::Config {
        exports: Some(interface(1)),
        max_imports: 0,
        max_memories: 0,
        max_table_elements: 1_000,
        max_instructions: 1_000,
        min_types: 5,
        min_funcs: 5,
        generate_custom_sections: true,
        // This would also bring passive segments. The generated functions lack copies and fills as a result.
        bulk_memory_enabled: false,
        compact_imports_enabled: false,
        exceptions_enabled: false,
        gc_enabled: false,
        memory64_enabled: false,
        reference_types_enabled: false,
        relaxed_simd_enabled: false,
        simd_enabled: false,
        tail_call_enabled: false,
        threads_enabled: false,
        wide_arithmetic_enabled: false,
        ..wasm_smith::Config::default()
    };
    let module = wasm_smith::Module::new(config, &mut Unstructured::new(bytes)).ok()?;
    Some(module.to_bytes())
}

/// Returns false if the file is refused. Panics if its metered form is invalid, or has a function or a loop that pays no fuel.
pub(crate) fn check(file: &[u8]) -> bool {
    let Ok(metered) = meter(file) else { return false };
    let with_data_count = FEATURES | WasmFeatures::BULK_MEMORY;
    Validator::new_with_features(with_data_count).validate_all(file).expect("only a valid file is metered");
    let types = Validator::new_with_features(FEATURES).validate_all(&metered).expect("the metered form is valid");
    let fuel = types.as_ref().global_count() - 3;
    for payload in Parser::new(0).parse_all(&metered) {
        match payload.expect("a section") {
            Payload::CustomSection(_) | Payload::StartSection { .. } => panic!("a custom section or a start is left"),
            Payload::CodeSectionEntry(body) => {
                let operators = body.get_operators_reader().expect("a body").into_iter().map(Result::unwrap);
                check_payments(&Vec::from_iter(operators), fuel);
            }
            _ => {}
        }
    }
    true
}

/// Nothing may branch or call between the start of a function or a loop and its payment with the check.
fn check_payments(operators: &[Operator<'_>], fuel: u32) {
    let mut is_due = true;
    for (place, operator) in operators.iter().enumerate() {
        match operator {
            Operator::GlobalSet { global_index } if *global_index == fuel && checks_fuel(&operators[place + 1..], fuel) => {
                is_due = false
            }
            Operator::Br { .. } | Operator::BrIf { .. } | Operator::BrTable { .. } => assert!(!is_due, "an unpaid branch"),
            Operator::Call { .. } | Operator::CallIndirect { .. } => assert!(!is_due, "an unpaid call"),
            Operator::Loop { .. } => is_due = true,
            _ => {}
        }
    }
    assert!(!is_due, "an unpaid function or loop");
}

fn checks_fuel(operators: &[Operator<'_>], fuel: u32) -> bool {
    use Operator::*;
    matches!(operators, [GlobalGet { global_index }, I64Const { value: 0 }, I64LtS, If { .. }, Unreachable, ..] if *global_index == fuel)
}
