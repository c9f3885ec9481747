//! Files in the shape of Go's. `tests/page/views/program/go.test.mjs` runs real ones.

use super::random_file;
use crate::go::WASI;
use crate::{FEATURES, Refusal, meter};
use wasm_encoder::{CodeSection, CustomSection, EntityType, ExportKind, ExportSection, Function, FunctionSection, ImportSection};
use wasm_encoder::{Encode, MemorySection, MemoryType, Module, TypeSection, ValType};
use wasmparser::{Parser, Payload, Validator};

const BUILD_ID: CustomSection<'_> =
    CustomSection { name: std::borrow::Cow::Borrowed("go:buildid"), data: std::borrow::Cow::Borrowed(b"") };

/// The import `poll_oneoff` with so many wrappers, after an entry and a loop that grows the memory.
fn runtime(imported_from: &str, wrappers: u32) -> Module {
    let mut types = TypeSection::new();
    types.ty().function([], []);
    types.ty().function([ValType::I32], [ValType::I32]);
    let mut imports = ImportSection::new();
    imports.import(imported_from, "poll_oneoff", EntityType::Function(1));
    let mut functions = FunctionSection::new();
    let mut code = CodeSection::new();
    let mut start = Function::new([]);
    start.instructions().call(2).end();
    let mut scheduler_loop = Function::new([]);
    scheduler_loop.instructions().memory_size(0).memory_grow(0).drop().end();
    functions.function(0).function(0);
    code.function(&start).function(&scheduler_loop);
    for _ in 0..wrappers {
        let mut wrapper = Function::new([]);
        wrapper.instructions().local_get(0).call(0).end();
        functions.function(1);
        code.function(&wrapper);
    }
    let mut memories = MemorySection::new();
    memories.memory(MemoryType { minimum: 1, maximum: None, memory64: false, shared: false, page_size_log2: None });
    let mut exports = ExportSection::new();
    exports.export("_start", ExportKind::Func, 1);
    let mut module = Module::new();
    module.section(&types).section(&imports).section(&functions).section(&memories).section(&exports).section(&code);
    module
}

fn built_by_go(mut module: Module) -> Vec<u8> {
    module.section(&BUILD_ID);
    module.finish()
}

#[test]
fn a_go_file_exports_the_functions_that_resume_it() {
    let metered = meter(&built_by_go(runtime(WASI, 1))).unwrap();
    Validator::new_with_features(FEATURES).validate_all(&metered).unwrap();
    let mut functions = Vec::new();
    for payload in Parser::new(0).parse_all(&metered) {
        let Payload::ExportSection(exports) = payload.unwrap() else { continue };
        for export in exports.into_iter().map(Result::unwrap).filter(|export| export.kind == wasmparser::ExternalKind::Func) {
            functions.push((export.name, export.index));
        }
    }
    assert_eq!(functions, [("_start", 1), ("go_loop", 2), ("go_poll", 3)]);
}

#[test]
fn only_go_may_import_and_only_from_wasi() {
    let imports = |name: &str| Err(Refusal::Imports(vec![format!("{name}.poll_oneoff")]));
    assert_eq!(meter(&runtime(WASI, 1).finish()), imports(WASI));
    assert_eq!(meter(&built_by_go(runtime("gojs", 1))), imports("gojs"));
}

#[test]
fn an_unknown_runtime_is_refused() {
    for wrappers in [0, 2] {
        assert_eq!(meter(&built_by_go(runtime(WASI, wrappers))), Err(Refusal::GoRuntime));
    }
    for seed in 0..20 {
        let mut file = random_file(seed);
        file.push(0);
        BUILD_ID.encode(&mut file);
        assert_eq!(meter(&file), Err(Refusal::GoRuntime), "seed {seed}");
    }
}
