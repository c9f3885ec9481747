// The declarations and class members that 1b2b049 added or changed.
export interface Engine {
    version: string;
    accepts(code: string): boolean;
    start(code: string): Program;
}
export interface Program {
    answer(input: string): string;
    free(): void;
}
export type LabSource =
| { scenario: string; seed?: number | bigint | string; plan?: object; steps?: boolean }
| { plan: object; seed?: number | bigint | string; steps?: boolean }
| { system: string; seed?: number | bigint | string; free_play?: boolean }
| { link: Uint8Array };
export interface TestOptions extends JobOptions { onProgress?: (report: TestReport) => void }
export interface FailingRun { plan: object; event: number; at_us: Microseconds; reason: string }
export type IsolationLevel =
| "strict-serializable" | "read-committed" | "read-uncommitted" | "strong-session-serializable" | "session-serializable"
| "serializable" | "view-serializable" | "1SR" | "update-serializable" | "strong-snapshot-isolation"
| "strong-session-snapshot-isolation" | "snapshot-isolation" | "parallel-snapshot-isolation" | "repeatable-read"
| "forward-consistent-view" | "consistent-view" | "cursor-stability" | "prefix" | "causal-cerone" | "ROLA" | "read-atomic"
| "monotonic-atomic-view" | "monotonic-snapshot-read" | "monotonic-view" | "strong-read-committed"
| "strong-session-read-committed" | "strong-read-uncommitted" | "strong-session-read-uncommitted" | "PRAM";
export type HistoryModel = ConsistencyModel | "eventual" | "kafka" | IsolationLevel;
export type DataType = "register" | "counter" | "queue" | "set" | "lock" | "kafka";
export interface Challenge {
    status: "open" | "solved" | "missed" | "forbidden";
    sentence: string;
    solved_us: Microseconds | null;
    end_us: Microseconds;
    may: Array<string>;
    offers: ChallengeOffers;
    actions: number;
    actions_max: number | null;
    changes: number;
    changes_max: number | null;
    hints: Array<string>;
    result: ChallengeResult | null;
    parts: Array<ChallengePart>;
}
export interface ChallengeOffers {
    names: Array<string>;
    once: Array<string>;
    cut_heals: boolean;
}
export interface ChallengePart {
    text: string;
    met: boolean | null;
    figure: string;
    figure_label: string;
    reason: string;
}
export interface ChallengeResult {
    status: "solved" | "missed" | "forbidden";
    sentence: string;
}
export interface Ending {
    event: number;
    at_us: Microseconds;
    as_written: boolean;
    result: number | null;
    off_path: boolean;
    summary: Array<Array<Phrase>>;
    takeaway: string;
    verdict: string;
    harm: boolean;
    measured: string;
    figure: EndingFigure | null;
}
export interface EndingBar {
    text: string;
    length: number;
    hue: number | null;
}
export interface EndingFigure {
    text: string;
    label: string;
    bars: Array<EndingBar>;
    run: Which;
}
export interface Exercise {
    goal: string;
    hints: Array<string>;
    messages: Array<TaskMessage>;
    follows: string | null;
    code: string;
    tests: Array<TestResult>;
    messages_limit: number | null;
}
export interface Explored {
    levels: Array<number>;
    complete_depth: number;
    states: number;
    steps: number;
    interchangeable: number;
    is_without_requests: boolean;
    gaps: Array<SearchGap>;
    seeds: number;
    runs: number;
    events: number;
    faults: number;
    is_shrinking: boolean;
    end: SearchEnd | null;
}
export interface HistoryCheck {
    property: string;
    status: "passes" | "violated" | "unknown";
    has_evidence: boolean;
    verdict: string;
    sentence: string;
}
export interface HistoryReport {
    model: ConsistencyModel | "eventual" | "kafka" | IsolationLevel;
    status: "passes" | "violated" | "unknown";
    verdict: string;
    sentence: string;
    operations: number;
    evidence: Array<HistoryOperation>;
    sources: Array<HistoryOperation>;
    unlisted: number;
    minimal: boolean;
    exhausted: boolean;
    causes: Array<FindingRow>;
}
export interface LessonParts {
    paragraphs: Array<Array<Phrase>>;
    takeaway: string;
    fix: string | null;
    is_fix: boolean;
    has_result: boolean;
    has_condition: boolean;
    violates: string | null;
    switches: Array<LessonSwitch>;
    incident: Incident | null;
    search: LessonSearch | null;
}
export type NextMove = "act" | "back" | "play" | "stuck" | "end";
export interface PatternMatch {
    matches: boolean;
    field: string;
    reason: string;
    text: string;
    rule?: string;
    event?: string;
    pattern?: string;
    notices?: Array<string>;
    results?: Array<PatternMatch>;
}
export interface ProgramError {
    at_us: Microseconds;
    nodes: Array<string>;
    kind: string;
    text: string;
    line: number | null;
}
export interface ProgramField {
    name: string;
    value: string;
}
export interface ProgramLog {
    lines: Array<ProgramLogLine>;
    earlier: number;
}
export interface ProgramLogLine {
    at_us: Microseconds;
    node: string;
    text: string;
    line: number | null;
}
export interface ProgramMessage {
    id: Id;
    from: string;
    to: string;
    type: string;
    body: string;
    line: number | null;
    sent_us: Microseconds;
    lost_us: Microseconds | null;
}
export interface ProgramNode {
    shown: Array<ProgramField>;
    disk: string | null;
    error: ProgramError | null;
}
export interface ProgramRow {
    code: string;
    workload: string;
    workloads: Array<string>;
    waits: boolean;
    engine: string | null;
    engine_change: string | null;
    servers: number;
    recorded_until_us: Microseconds | null;
    unused: Array<number>;
}
export interface ScenarioCard {
    id: string;
    system: string;
    system_name: string;
    title: string;
    question: string;
    looks_for: string;
    keywords: Array<string>;
    level: "first" | "second" | "deep";
    minutes: number;
    start: number | null;
    mutants: Array<string>;
    falls: Array<string>;
    falls_names: Array<string>;
    faults: Array<FaultKind>;
    kind: "lesson" | "variant" | "challenge" | "incident" | "exercise";
    parent: string | null;
    lesson: number | null;
    track: string;
    takeaway: string;
    local_keywords: Array<string>;
}
export type SearchGap = "drafts" | "duplicates" | "partial-writes" | "clocks" | "later-actions" | "timing" | "own-run";
export type StepMark = "done" | "different" | "impossible" | "missed";
export interface Story {
    marks: Array<StepMark>;
    next: NextMove;
    waits: boolean;
    caption: string | null;
    ending: Ending | null;
}
export interface TaskMessage {
    request: string;
    reply: string;
    text: string;
}
export interface TestFailure {
    seed: number;
    property: string | null;
    reason: string;
}
export interface TestReport {
    passed: boolean;
    done: number;
    total: number;
    tests: Array<TestResult>;
    messages_per_operation: number | null;
    within_limit: boolean;
    cost: string;
}
export interface TestResult {
    name: string;
    seeds: number;
    done: number;
    passed: number;
    failure: TestFailure | null;
}
export class Lab {
    exercise(): Exercise | null;
    freePlay(): { view: ViewName; about: string; suggestions: string[] } | null;
    historyCheck(options?: { there?: boolean; run?: Which }): Result<HistoryCheck | null>;
    pauseWhenDue(on: boolean): Result<null>;
    programErrors(): ProgramError[];
    programLog(node?: string): ProgramLog;
    programMessage(id: string): ProgramMessage | null;
    programNode(node: string): ProgramNode | null;
    program(): ProgramRow | null;
    returnToStep(): Result<null>;
    shortestFailure(code: string, test: number, seed: number, options?: JobOptions): Promise<Result<FailingRun>>;
    story(): Story | null;
    switchedRun(index: number, option: number): { plan: object; event: number; at_us: number } | null;
    testCode(code: string, options?: TestOptions): Promise<Result<TestReport>>;
}
export function scenarioPicture(id: string, kind?: "thumbnail" | "teaser" | "opening", theme?: "light" | "dark", lang?: Lang): string | undefined;
export function setEngine(engine: Engine | null): void;
