//! Inserts the counters into one function.
//!
//! - **Fuel.** Each stretch of instructions between two branches pays when it begins. Only a loop or a call can repeat an
//!   instruction, so only these check the fuel. They also pay in advance for their short stretches, whether those run or not.
//! - **Fuel in Go.** A Go function is one loop around a `br_table`, and each jump passes through it. Paying in advance would charge
//!   every jump for the whole function. So each target of that table pays for itself, and for the `if`s in it.
//! - **Stack.** A function keeps what its frame leaves of the stack in a local, and writes that to the global before each call. So a
//!   return has nothing to restore.
//! - **NaN.** Processors differ in the bits of a NaN that they compute, so each is replaced with the same one.

use crate::Refusal;
use crate::jumps::Jumps;
use wasm_encoder::{BlockType, Encode, Ieee32, Ieee64, InstructionSink};
use wasmparser::{FuncValidator, FunctionBody, Operator, OperatorsReader, ValType, ValidatorResources, WasmModuleResources};

/// The fuel of a check itself, so that an empty loop takes no longer to halt than a full one.
const CHECK_FUEL: u64 = 10;
/// The most instructions of a stretch that has no payment of its own.
const SHORT_STRETCH: u64 = 6;
/// A call clears or copies the locals and operands of its frame, and pays one unit for this many.
const SLOTS_PER_FUEL: u32 = 8;
/// The fuel of a copy or a fill, beside one unit for each byte.
const BULK_FUEL: i64 = 50;
/// The fuel of a `memory.grow`, which calls into the browser.
const GROW_FUEL: u64 = 5_000;
/// A frame is counted at this size, plus a slot for each local and for each operand.
const FRAME_BYTES: u32 = 64;
const SLOT_BYTES: u32 = 8;
/// The limits of browsers, with room for what is added.
const LOCALS_MAX: u32 = 49_000;
const BODY_BYTES_MAX: usize = 7_000_000;

/// The locals that each function gains, in the order of [`Locals`].
const NEW_LOCALS: [wasm_encoder::ValType; 4] =
    [wasm_encoder::ValType::I32, wasm_encoder::ValType::I32, wasm_encoder::ValType::F32, wasm_encoder::ValType::F64];

/// The module's new globals.
#[derive(Clone, Copy, Default)]
pub(crate) struct Counters {
    pub(crate) first_global: u32,
    /// The maximum that the file declares for its memory. The real memory has the lab's.
    pub(crate) own_pages_max: u32,
    pub(crate) is_go: bool,
}

impl Counters {
    pub(crate) fn fuel(self) -> u32 {
        self.first_global
    }

    pub(crate) fn stack(self) -> u32 {
        self.first_global + 1
    }

    pub(crate) fn growth(self) -> u32 {
        self.first_global + 2
    }

    /// Only a Go file has this one.
    pub(crate) fn pages(self) -> u32 {
        self.first_global + 3
    }
}

/// The indexes of a function's new locals.
#[derive(Clone, Copy)]
struct Locals {
    stack_left: u32,
    operand: u32,
    f32: u32,
    f64: u32,
}

/// The payment at the start of a function, a loop or a stretch.
struct Payment {
    /// Its place in the code.
    offset: usize,
    fuel: u64,
    is_checked: bool,
}

/// A function or a loop that has not ended.
struct Open {
    /// The index of its payment.
    payment: usize,
    /// The number of open blocks inside it.
    depth: u32,
}

/// A function's instructions so far, with everything but the payments, whose amounts are known only at the end.
struct Rewriter {
    counters: Counters,
    locals: Locals,
    code: Vec<u8>,
    payments: Vec<Payment>,
    /// The innermost is last.
    open: Vec<Open>,
    /// The instructions since the last branch.
    stretch: Payment,
    /// The number of blocks that were open when that stretch began.
    stretch_depth: u32,
}

/// Validates a function of `file`, and returns its metered body.
pub(crate) fn meter(
    file: &[u8],
    mut validator: FuncValidator<ValidatorResources>,
    body: &FunctionBody<'_>,
    counters: Counters,
) -> Result<Vec<u8>, Refusal> {
    let mut reader = body.get_binary_reader();
    validator.read_locals(&mut reader)?;
    let own_locals = validator.len_locals();
    if own_locals > LOCALS_MAX {
        return Err(Refusal::Size);
    }
    let mut metered = declare_locals(file, body, reader.original_position() as usize)?;
    let mut rewriter = Rewriter::new(counters, own_locals);
    let mut operators = OperatorsReader::new(reader);
    let mut operands_max = 0;
    let mut jumps = Jumps::default();
    while !operators.eof() {
        let (operator, offset) = operators.read_with_offset()?;
        validator.op(offset, &operator)?;
        operands_max = operands_max.max(validator.operand_stack_height());
        if counters.is_go
            && let Some(label) = jumps.follow(&operator, validator.control_stack_height())
        {
            InstructionSink::new(&mut rewriter.code).br(label);
        } else {
            rewriter.add(&operator, &file[offset as usize..operators.original_position() as usize], validator.resources());
        }
        rewriter.count(&operator, validator.control_stack_height());
        if may_give_any_nan(&operator) {
            rewriter.replace_nan(validator.get_operand_type(0).flatten());
        }
    }
    operators.finish()?;
    rewriter.finish(own_locals.saturating_add(operands_max), &mut metered);
    if metered.len() > BODY_BYTES_MAX { Err(Refusal::Size) } else { Ok(metered) }
}

/// The function's declarations of locals, which end at `end` in the file, followed by the new ones.
fn declare_locals(file: &[u8], body: &FunctionBody<'_>, end: usize) -> Result<Vec<u8>, Refusal> {
    let mut reader = body.get_binary_reader();
    let mut declarations = Vec::new();
    (reader.read_var_u32()? + NEW_LOCALS.len() as u32).encode(&mut declarations);
    declarations.extend(&file[reader.original_position() as usize..end]);
    for local in NEW_LOCALS {
        1u32.encode(&mut declarations);
        local.encode(&mut declarations);
    }
    Ok(declarations)
}

impl Rewriter {
    fn new(counters: Counters, own_locals: u32) -> Rewriter {
        let locals = Locals { stack_left: own_locals, operand: own_locals + 1, f32: own_locals + 2, f64: own_locals + 3 };
        let stretch = Payment { offset: 0, fuel: 0, is_checked: false };
        let mut rewriter =
            Rewriter { counters, locals, code: Vec::new(), payments: Vec::new(), open: Vec::new(), stretch, stretch_depth: 1 };
        rewriter.begin_checked(1);
        rewriter
    }

    /// Adds an instruction, whose encoding is `bytes`, or its replacement.
    fn add(&mut self, operator: &Operator<'_>, bytes: &[u8], module: &ValidatorResources) {
        match *operator {
            Operator::MemorySize { .. } if self.counters.is_go => {
                InstructionSink::new(&mut self.code).global_get(self.counters.pages());
            }
            Operator::MemoryGrow { .. } if self.counters.is_go => self.grow_pages(),
            Operator::MemoryGrow { .. } => self.grow_memory(),
            Operator::MemoryCopy { .. } | Operator::MemoryFill { .. } => self.copy_or_fill(bytes),
            Operator::GlobalGet { global_index } => self.get_global(global_index, module),
            Operator::GlobalSet { global_index } => self.set_global(global_index, module),
            Operator::Call { .. } | Operator::CallIndirect { .. } => {
                InstructionSink::new(&mut self.code).local_get(self.locals.stack_left).global_set(self.counters.stack());
                self.code.extend(bytes);
            }
            _ => self.code.extend(bytes),
        }
    }

    /// Adds an instruction to the payment for it. `depth` blocks are open after it.
    fn count(&mut self, operator: &Operator<'_>, depth: u32) {
        let is_go = self.counters.is_go;
        // A block is no work, and a Go function opens one for each of its jump targets.
        if !(is_go && matches!(operator, Operator::Block { .. } | Operator::End)) {
            self.stretch.fuel += 1;
        }
        let is_last = if is_go { ends_go_stretch(operator, depth, self.stretch_depth) } else { ends_stretch(operator) };
        if is_last {
            self.end_stretch();
            self.stretch_depth = depth;
        }
        self.open.pop_if(|innermost| depth < innermost.depth);
        if let Operator::Loop { .. } = operator {
            self.begin_checked(depth);
        }
    }

    /// Begins a function or a loop.
    fn begin_checked(&mut self, depth: u32) {
        self.open.push(Open { payment: self.payments.len(), depth });
        self.payments.push(Payment { offset: self.code.len(), fuel: CHECK_FUEL, is_checked: true });
    }

    fn end_stretch(&mut self) {
        let next = Payment { offset: self.code.len(), fuel: 0, is_checked: false };
        let stretch = std::mem::replace(&mut self.stretch, next);
        let Some(innermost) = self.open.last() else { return };
        let checked = &mut self.payments[innermost.payment];
        let short = if self.counters.is_go { 0 } else { SHORT_STRETCH };
        if stretch.fuel <= short || stretch.offset == checked.offset {
            checked.fuel += stretch.fuel;
        } else {
            self.payments.push(stretch);
        }
    }

    /// Beyond the file's own maximum, the result is -1. Beyond the lab's, the program halts.
    fn grow_memory(&mut self) {
        self.stretch.fuel += GROW_FUEL;
        let growth = self.counters.growth();
        let operand = self.locals.operand;
        let mut code = InstructionSink::new(&mut self.code);
        code.local_tee(operand).i32_const(self.counters.own_pages_max as i32).memory_size(0).i32_sub().i32_gt_u();
        code.if_(BlockType::Result(wasm_encoder::ValType::I32));
        code.i32_const(1).global_set(growth).i32_const(-1);
        code.else_();
        code.local_get(operand).memory_grow(0).local_tee(operand).i32_const(-1).i32_eq();
        halt_if_true(&mut code, growth);
        code.local_get(operand).end();
    }

    /// Raises the size that the program sees. The real memory grows only if it is smaller.
    fn grow_pages(&mut self) {
        self.stretch.fuel += GROW_FUEL;
        let pages = self.counters.pages();
        let operand = self.locals.operand;
        let mut code = InstructionSink::new(&mut self.code);
        code.local_set(operand).global_get(pages);
        code.global_get(pages).local_get(operand).i32_add().global_set(pages);
        code.global_get(pages).memory_size(0).i32_gt_u().if_(BlockType::Empty);
        code.global_get(pages).memory_size(0).i32_sub().memory_grow(0).i32_const(-1).i32_eq();
        halt_if_true(&mut code, self.counters.growth());
        code.end();
    }

    /// Pays afterward, so that a length beyond the memory traps as such.
    fn copy_or_fill(&mut self, bytes: &[u8]) {
        InstructionSink::new(&mut self.code).local_tee(self.locals.operand);
        self.code.extend(bytes);
        let mut code = InstructionSink::new(&mut self.code);
        code.global_get(self.counters.fuel());
        code.local_get(self.locals.operand).i64_extend_i32_u().i64_const(BULK_FUEL).i64_add();
        code.i64_sub().global_set(self.counters.fuel());
        check_fuel(&mut code, self.counters);
    }

    fn get_global(&mut self, index: u32, module: &ValidatorResources) {
        let mut code = InstructionSink::new(&mut self.code);
        code.global_get(index);
        match mutable_type(index, module) {
            Some(ValType::F32) => _ = code.f32_reinterpret_i32(),
            Some(ValType::F64) => _ = code.f64_reinterpret_i64(),
            _ => {}
        }
    }

    fn set_global(&mut self, index: u32, module: &ValidatorResources) {
        let mut code = InstructionSink::new(&mut self.code);
        match mutable_type(index, module) {
            Some(ValType::F32) => _ = code.i32_reinterpret_f32(),
            Some(ValType::F64) => _ = code.i64_reinterpret_f64(),
            _ => {}
        }
        code.global_set(index);
    }

    /// Replaces the last result if it is a NaN, which alone differs from itself.
    fn replace_nan(&mut self, result: Option<ValType>) {
        let Locals { f32: single, f64: double, .. } = self.locals;
        let mut code = InstructionSink::new(&mut self.code);
        match result {
            Some(ValType::F32) => {
                code.local_tee(single).f32_const(Ieee32::new(0x7fc0_0000));
                code.local_get(single).local_get(single).f32_eq().select();
            }
            Some(ValType::F64) => {
                code.local_tee(double).f64_const(Ieee64::new(0x7ff8_0000_0000_0000));
                code.local_get(double).local_get(double).f64_eq().select();
            }
            _ => {}
        }
    }

    /// Writes the check of the stack, and then the code with its payments.
    fn finish(mut self, slots: u32, body: &mut Vec<u8>) {
        self.payments[0].fuel += u64::from(slots / SLOTS_PER_FUEL);
        let frame_bytes = slots.saturating_mul(SLOT_BYTES).saturating_add(FRAME_BYTES).min(i32::MAX as u32);
        let mut entry = InstructionSink::new(body);
        entry.global_get(self.counters.stack()).i32_const(frame_bytes as i32).i32_sub().local_tee(self.locals.stack_left);
        entry.i32_const(0).i32_lt_s();
        halt_if_true(&mut entry, self.counters.stack());
        let mut copied = 0;
        for payment in &self.payments {
            body.extend(&self.code[copied..payment.offset]);
            copied = payment.offset;
            let mut code = InstructionSink::new(body);
            code.global_get(self.counters.fuel()).i64_const(payment.fuel as i64).i64_sub().global_set(self.counters.fuel());
            if payment.is_checked {
                check_fuel(&mut code, self.counters);
            }
        }
        body.extend(&self.code[copied..]);
    }
}

/// The type that the file gives a global, if it is mutable.
fn mutable_type(index: u32, module: &ValidatorResources) -> Option<ValType> {
    let global = module.global_at(index)?;
    global.mutable.then_some(global.content_type)
}

/// Whether the next instruction can be reached by a branch, or be left out by one.
fn ends_stretch(operator: &Operator<'_>) -> bool {
    use Operator::*;
    matches!(operator, Loop { .. } | If { .. } | Else | End | BrIf { .. })
}

/// The same in Go, where a stretch has paid for all blocks that lie wholly in it. `depth` blocks are open after the instruction.
fn ends_go_stretch(operator: &Operator<'_>, depth: u32, stretch_depth: u32) -> bool {
    match operator {
        Operator::Loop { .. } | Operator::BrTable { .. } => true,
        Operator::Else => depth <= stretch_depth,
        Operator::End => depth < stretch_depth,
        _ => false,
    }
}

/// Traps if the fuel is negative.
fn check_fuel(code: &mut InstructionSink<'_>, counters: Counters) {
    code.global_get(counters.fuel()).i64_const(0).i64_lt_s();
    code.if_(BlockType::Empty).unreachable().end();
}

/// Takes a condition from the stack. If it is true, makes a counter negative and traps.
fn halt_if_true(code: &mut InstructionSink<'_>, counter: u32) {
    code.if_(BlockType::Empty).i32_const(-1).global_set(counter).unreachable().end();
}

/// Whether the bits of a NaN from this instruction may differ between browsers.
fn may_give_any_nan(operator: &Operator<'_>) -> bool {
    use Operator::*;
    let is_arithmetic = matches!(operator, F32Add | F32Sub | F32Mul | F32Div | F64Add | F64Sub | F64Mul | F64Div);
    let is_function = matches!(operator, F32Sqrt | F32Min | F32Max | F64Sqrt | F64Min | F64Max);
    let rounds = matches!(operator, F32Ceil | F32Floor | F32Trunc | F32Nearest | F64Ceil | F64Floor | F64Trunc | F64Nearest);
    is_arithmetic || is_function || rounds || matches!(operator, F32DemoteF64 | F64PromoteF32)
}
