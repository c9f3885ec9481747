//! Rewrites a module's sections. The new globals come after the file's own, so no index changes, and most bytes are copied.

use crate::function::{self, Counters};
use crate::go::{self, Runtime};
use crate::{FEATURES, Refusal};
use wasm_encoder::{CodeSection, ConstExpr, ExportKind, ExportSection, GlobalSection, GlobalType};
use wasm_encoder::{MemorySection, Module, RawSection, SectionId};
use wasmparser::types::{EntityType, TypesRef};
use wasmparser::{BinaryReader, ExternalKind, Global, Operator, Parser, Payload, TypeRef, ValType, ValidPayload, Validator};

/// 128 MiB, in pages of 64 KiB.
const PAGES_MAX: u64 = 2048;
/// The maximum of a memory that declares none: 4 GiB.
const ADDRESSABLE_PAGES: u64 = 1 << 16;
/// Chrome instantiates no larger module without a promise.
const MODULE_BYTES_MAX: usize = 8 << 20;
const TABLE_MAX: u64 = 100_000;
const GLOBALS_MAX: u32 = 1_000;
/// The characters that are kept of an import's name.
const NAME_MAX: usize = 80;

const MEMORY: &str = "memory";
/// The one optional export. The libraries of Go and C set up their runtime in it.
const INITIALIZE: &str = "_initialize";
/// The functions that the lab calls, with their parameters and results.
const FUNCTIONS: [(&str, &[ValType], &[ValType]); 4] = [
    (INITIALIZE, &[], &[]),
    ("netsplit_input", &[ValType::I32], &[ValType::I32]),
    ("netsplit_answer", &[], &[]),
    ("netsplit_output", &[], &[ValType::I32]),
];

/// The metered form of a file, without its custom sections.
pub fn meter(file: &[u8]) -> Result<Vec<u8>, Refusal> {
    let mut validator = Validator::new_with_features(FEATURES);
    let mut parser = Parser::new(0);
    parser.set_features(FEATURES);
    let mut parts = Parts::default();
    parts.counters.is_go = go::is_go(file);
    for payload in parser.parse_all(file) {
        let payload = payload?;
        // Some tools write this section although no instruction needs it. The validator would refuse it, and the result lacks it.
        if let Payload::DataCountSection { .. } = payload {
            continue;
        }
        match validator.payload(&payload)? {
            ValidPayload::Func(function, body) => {
                let index = function.index;
                let metered = function::meter(file, function.into_validator(Default::default()), &body, parts.counters)?;
                if parts.counters.is_go {
                    parts.runtime.read(index, &body)?;
                }
                parts.code.raw(&metered);
                check_size(parts.code.byte_len())?;
            }
            ValidPayload::End(types) => return parts.finish(types.as_ref()),
            _ => parts.read(file, payload)?,
        }
    }
    Err(Refusal::Invalid("the module has no end".to_owned()))
}

/// What has been read of a module.
#[derive(Default)]
struct Parts<'a> {
    /// The id and the content of each section that is not custom.
    sections: Vec<(u8, &'a [u8])>,
    /// The index of each exported function, by name.
    functions: Vec<(&'a str, u32)>,
    start: Option<u32>,
    counters: Counters,
    runtime: Runtime,
    initial_pages: u64,
    globals: GlobalSection,
    code: CodeSection,
}

impl<'a> Parts<'a> {
    fn read(&mut self, file: &'a [u8], payload: Payload<'a>) -> Result<(), Refusal> {
        // The parser announces the code before it has read it, so a file that is cut off lacks that range.
        if let Some((id, range)) = payload.as_section()
            && id != u8::from(SectionId::Custom)
            && let Some(content) = file.get(range.start as usize..range.end as usize)
        {
            self.sections.push((id, content));
        }
        match payload {
            Payload::ImportSection(imports) => self.read_imports(imports)?,
            Payload::TableSection(tables) => {
                for table in tables {
                    if table?.ty.initial > TABLE_MAX {
                        return Err(Refusal::Size);
                    }
                }
            }
            Payload::MemorySection(memories) => {
                for memory in memories {
                    self.read_memory(memory?)?;
                }
            }
            Payload::GlobalSection(globals) if globals.count() > GLOBALS_MAX => return Err(Refusal::Size),
            Payload::GlobalSection(globals) => {
                self.counters.first_global = globals.count();
                for global in globals.into_iter_with_offsets() {
                    let (offset, global) = global?;
                    self.read_global(&global, &file[offset as usize..])?;
                }
            }
            Payload::ExportSection(exports) => {
                for export in exports {
                    let export = export?;
                    if export.kind == ExternalKind::Func {
                        self.functions.push((export.name, export.index));
                        if export.name == go::START {
                            self.runtime.start = Some(export.index);
                        }
                    }
                }
            }
            Payload::StartSection { func, .. } => self.start = Some(func),
            _ => {}
        }
        Ok(())
    }

    /// Only a Go file may have imports, and only functions of WASI.
    fn read_imports(&mut self, section: wasmparser::ImportSectionReader<'_>) -> Result<(), Refusal> {
        let mut refused = Vec::new();
        for (index, import) in (0..).zip(section.into_imports()) {
            let import = import?;
            if !self.counters.is_go || import.module != go::WASI || !matches!(import.ty, TypeRef::Func(_)) {
                let name = format!("{}.{}", import.module, import.name);
                refused.push(name.chars().filter(|letter| !letter.is_control()).take(NAME_MAX).collect());
            } else if import.name == "poll_oneoff" {
                self.runtime.poll_import = Some(index);
            }
        }
        if refused.is_empty() { Ok(()) } else { Err(Refusal::Imports(refused)) }
    }

    fn read_memory(&mut self, memory: wasmparser::MemoryType) -> Result<(), Refusal> {
        if memory.initial > PAGES_MAX {
            return Err(Refusal::Memory);
        }
        self.initial_pages = memory.initial;
        self.counters.own_pages_max = memory.maximum.unwrap_or(ADDRESSABLE_PAGES) as u32;
        Ok(())
    }

    /// Keeps a global, whose encoding begins at `rest`. A mutable float becomes an integer.
    fn read_global(&mut self, global: &Global<'_>, rest: &[u8]) -> Result<(), Refusal> {
        match global.init_expr.get_operators_reader().read()? {
            Operator::F32Const { value } if global.ty.mutable => add_i32(&mut self.globals, value.bits() as i32),
            Operator::F64Const { value } if global.ty.mutable => add_i64(&mut self.globals, value.bits() as i64),
            _ => {
                let mut reader = BinaryReader::new(rest, 0);
                reader.read::<Global<'_>>()?;
                self.globals.raw(&rest[..reader.current_position()]);
            }
        }
        Ok(())
    }

    fn finish(&self, types: TypesRef<'_>) -> Result<Vec<u8>, Refusal> {
        let mut module = Module::new();
        self.copy(&mut module, SectionId::Type);
        if self.counters.is_go {
            self.copy(&mut module, SectionId::Import);
        }
        self.copy(&mut module, SectionId::Function);
        self.copy(&mut module, SectionId::Table);
        module.section(&self.memory());
        module.section(&self.globals_with_counters());
        module.section(&self.exports(types)?);
        self.copy(&mut module, SectionId::Element);
        module.section(&self.code);
        self.copy(&mut module, SectionId::Data);
        check_size(module.len())?;
        Ok(module.finish())
    }

    fn content(&self, wanted: SectionId) -> Option<&'a [u8]> {
        let (_, content) = self.sections.iter().find(|(id, _)| *id == u8::from(wanted))?;
        Some(content)
    }

    fn copy(&self, module: &mut Module, id: SectionId) {
        if let Some(data) = self.content(id) {
            module.section(&RawSection { id: id.into(), data });
        }
    }

    fn memory(&self) -> MemorySection {
        let mut section = MemorySection::new();
        section.memory(wasm_encoder::MemoryType {
            minimum: self.initial_pages,
            maximum: Some(PAGES_MAX),
            memory64: false,
            shared: false,
            page_size_log2: None,
        });
        section
    }

    /// The file's globals, and then the counters in the order of [`Counters`].
    fn globals_with_counters(&self) -> GlobalSection {
        let mut section = self.globals.clone();
        add_i64(&mut section, 0);
        add_i32(&mut section, 0);
        add_i32(&mut section, 0);
        if self.counters.is_go {
            add_i32(&mut section, self.initial_pages as i32);
        }
        section
    }

    /// The file's further exports are dropped, so none can have the name of a new one.
    fn exports(&self, types: TypesRef<'_>) -> Result<ExportSection, Refusal> {
        let mut section = ExportSection::new();
        section.export(MEMORY, ExportKind::Memory, 0);
        if self.counters.is_go {
            for (name, index) in self.runtime.exports(types)? {
                section.export(name, ExportKind::Func, index);
            }
            section.export("pages", ExportKind::Global, self.counters.pages());
        } else {
            check_exports(types)?;
            self.export_own_functions(&mut section);
        }
        section.export("fuel", ExportKind::Global, self.counters.fuel());
        section.export("stack", ExportKind::Global, self.counters.stack());
        section.export("growth", ExportKind::Global, self.counters.growth());
        for index in 0..types.global_count() {
            if types.global_at(index).mutable {
                section.export(&format!("global{index}"), ExportKind::Global, index);
            }
        }
        Ok(section)
    }

    fn export_own_functions(&self, section: &mut ExportSection) {
        for (name, index) in &self.functions {
            if FUNCTIONS.iter().any(|(wanted, ..)| wanted == name) {
                section.export(name, ExportKind::Func, *index);
            }
        }
        if let Some(index) = self.start {
            section.export("start", ExportKind::Func, index);
        }
    }
}

fn add_i32(section: &mut GlobalSection, value: i32) {
    let mutable = GlobalType { val_type: wasm_encoder::ValType::I32, mutable: true, shared: false };
    section.global(mutable, &ConstExpr::i32_const(value));
}

fn add_i64(section: &mut GlobalSection, value: i64) {
    let mutable = GlobalType { val_type: wasm_encoder::ValType::I64, mutable: true, shared: false };
    section.global(mutable, &ConstExpr::i64_const(value));
}

fn check_size(bytes: usize) -> Result<(), Refusal> {
    if bytes > MODULE_BYTES_MAX { Err(Refusal::Size) } else { Ok(()) }
}

fn check_exports(types: TypesRef<'_>) -> Result<(), Refusal> {
    let exported = |wanted: &str| types.core_exports()?.find(|(name, _)| *name == wanted).map(|(_, entity)| entity);
    let mut missing = Vec::new();
    if !matches!(exported(MEMORY), Some(EntityType::Memory(_))) {
        missing.push(MEMORY);
    }
    for (name, parameters, results) in FUNCTIONS {
        let Some(EntityType::Func(id)) = exported(name) else {
            if name != INITIALIZE {
                missing.push(name);
            }
            continue;
        };
        let function = types[id].unwrap_func();
        if function.params() != parameters || function.results() != results {
            missing.push(name);
        }
    }
    if missing.is_empty() { Ok(()) } else { Err(Refusal::Exports(missing)) }
}
