// The declarations and class members that 4c4cfcd added or changed.
export interface TestOptions extends JobOptions { onProgress?: (report: TestReport) => void; firstSeed?: number }
export interface SweepOptions extends JobOptions {
    from_us?: Microseconds;
    to_us?: Microseconds;
    samples?: number;
    onProgress?: (sweep: Sweep) => void;
}
export interface FailingRun { plan: object; event: number; at_us: Microseconds; reason: string; line: number | null; error: string | null }
export interface Exercise {
    goal: string;
    hints: Array<string>;
    messages: Array<TaskMessage>;
    follows: string | null;
    continues: string | null;
    rules: Array<string>;
    code: string;
    tests: Array<TestResult>;
    messages_limit: number | null;
}
export interface Experiment {
    text: string;
    actions: Array<Action>;
    from_us: Microseconds;
    after_ending: boolean;
    measured: string;
    repair: Action | null;
    repair_text: string;
    repair_leads_on: boolean;
}
export interface FailedLine {
    line: number;
    text: string;
}
export interface LessonParts {
    paragraphs: Array<Array<Phrase>>;
    takeaway: string;
    fix: string | null;
    is_fix: boolean;
    has_result: boolean;
    has_condition: boolean;
    violates: string | null;
    incidental: Array<string>;
    switches: Array<LessonSwitch>;
    incident: Incident | null;
    search: LessonSearch | null;
}
export interface Movable {
    ids: Array<number>;
    name: string;
    actions: Array<Action>;
    at_us: Microseconds;
    from_us: Microseconds;
    to_us: Microseconds;
    was_us: Microseconds | null;
    missed: boolean;
    invitation: string | null;
}
export interface Moved {
    at_us: Microseconds;
    branched: boolean;
    missed: Array<string>;
}
export interface Plan {
    lesson?: string;
    engine?: string;
    behaviour: number;
    system: string;
    seed: number | string;
    cluster: {
        servers: number;
        clients: number;
    };
    settings: Array<Setting>;
    mutants: Array<string>;
    network: {
        default: {
            delay_us_min: number;
            delay_us_max: number;
            loss_ppm: number;
            duplicate_ppm: number;
            reorder_ppm: number;
            reorder_us_max: number;
        };
        rules: Array<ChannelRule>;
    };
    clocks: Array<{
        node: NodeId;
        wall_offset_us: Microseconds;
        rate_ppm: number;
    }>;
    disk: {
        fsync_us_min: number;
        fsync_us_max: number;
        lose_unsynced_ppm: number;
        torn_tail_ppm: number;
    };
    workload: {
        operations: Array<{
            at_us: Microseconds;
            client: NodeId;
            operation: Operation;
        }>;
        generator: {
            start_us: Microseconds;
            end_us: Microseconds;
            every_us_min: number;
            every_us_max: number;
            keys: number;
            mix: Array<[string, number]>;
        } | null;
    };
    faults: Array<{
        at_us: Microseconds;
        action: Action;
    }>;
    interventions: Array<{
        at: {
            at_us: Microseconds;
            executed: number;
        };
        n: number;
        action: Action;
    }>;
    nodes: Array<{
        node: NodeId;
        name: string | null;
        settings: Array<Setting>;
    }>;
    pairs: Array<{
        from: NodeId;
        to: NodeId;
        settings: Array<Setting>;
    }>;
    second?: SecondRun;
    design?: string;
}
export interface ProgramFailure {
    property: string;
    title: string;
    at_us: Microseconds;
    event_n: number | null;
    steps: Array<ProgramStep>;
}
export interface ProgramSend {
    text: string;
    link: string;
    at_us: Microseconds;
    event_n: number | null;
    line: number;
}
export interface ProgramStep {
    text: string;
    label: string;
    link: string;
    at_us: Microseconds;
    event_n: number | null;
    line: number | null;
    sent: ProgramSend | null;
}
export interface SecondRun {
    settings: Array<Setting>;
    mutants: Array<string>;
    system?: string;
    behaviour?: number;
}
export interface Setting {
    name: string;
    value: number;
}
export interface Stretch {
    from_us: Microseconds;
    to_us: Microseconds;
    name: string;
    harm: boolean;
    warning: boolean;
    violated: Array<string>;
    when: string;
}
export interface Sweep {
    stretches: Array<Stretch>;
    samples: number;
    until_us: Microseconds;
    done: boolean;
}
export interface TestFailure {
    seed: number;
    property: string | null;
    reason: string;
    line: number | null;
    error: string | null;
}
export class Lab {
    cancelMove(): void;
    eventById(id: Id): EventRow | null;
    experiment(): Experiment | null;
    failedLine(): FailedLine | null;
    fixStart(): number | null;
    graftFinding(link: Uint8Array, property: string | null): Promise<Result<Grafted>>;
    lessonSpan(view: ViewName): [number, number] | null;
    movable(): Movable[];
    moveAction(ids: number[], at_us: number, options?: JobOptions): Promise<Result<Moved>>;
    previewMove(ids: number[], at_us: number, options?: JobOptions): Promise<Result<Moved>>;
    programFailure(): ProgramFailure | null;
    sweep(ids: number[], options?: SweepOptions): Promise<Result<Sweep>>;
    undoExperiment(): Result<null>;
}
