// The declarations and class members that 1ceee99 added or changed.
export interface VerifyOptions {
    run_code?: boolean;
    max_events?: number;
}
export interface LessonForm {
    title?: string;
    question?: string;
    prediction?: { question: string; answers: string[]; right: number } | null;
    steps?: string[];
    takeaway?: string;
    view?: ViewName;
    views?: ViewName[];
}
export interface MoveOptions extends JobOptions { until_us?: Microseconds; limit_us?: Microseconds }
export interface SweepOptions extends JobOptions {
    from_us?: Microseconds;
    to_us?: Microseconds;
    samples?: number;
    until_us?: Microseconds;
    limit_us?: Microseconds;
    onProgress?: (sweep: Sweep) => void;
}
export interface ActiveFault {
    text: string;
    has_control: boolean;
    repair: Press;
}
export interface Course {
    tour: Array<string>;
    tracks: Array<Track>;
    playgrounds: Array<PlaygroundEntry>;
}
export interface Diagnostic {
    place: {
        file: string;
        path: string;
        line: number;
        column: number;
    };
    message: string;
    hint: string;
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
    moved: string;
    warning: boolean;
}
export interface FaultBoard {
    rows: Array<FaultSwitchRow>;
    by_node: boolean;
    is_partial: boolean;
    sliders: Array<FaultSlider>;
    faults: Array<ActiveFault>;
    unlisted: number;
}
export interface FaultSlider {
    label: string;
    stops: Array<SliderStop>;
    chosen: number;
}
export interface FaultSwitch {
    kind: string;
    node: NodeId;
    label: string;
    spoken: string;
    on: boolean;
    needs: string;
    press: Press;
}
export interface FaultSwitchRow {
    name: string;
    switches: Array<FaultSwitch>;
}
export interface GroupRow {
    name: string;
    nodes: Array<NodeId>;
}
export interface LessonParts {
    paragraphs: Array<Array<Phrase>>;
    takeaway: string;
    leaves_out: string;
    asks_after: number;
    answer_order: Array<number>;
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
export interface MadeLesson {
    file: string;
    title: string;
    question: string;
    steps: Array<MadeStep>;
    expected: string;
    left_out: Array<string>;
}
export interface MadeStep {
    text: string;
    at_us: Microseconds;
}
export interface Moved {
    at_us: Microseconds;
    branched: boolean;
    missed: Array<string>;
    sample: Sample | null;
}
export interface Outage {
    from_us: Microseconds;
    to_us: Microseconds | null;
    state: ServiceState;
    harm: boolean;
    labels: Array<string>;
}
export interface Playground {
    system: string;
    title: string;
    about: string;
    suggestions: Array<string>;
    controls: Array<SetupControl>;
    tabs: ViewName[];
}
export interface PlaygroundEntry {
    id: string;
    system: string;
    name: string;
    featured: boolean;
}
export interface Press {
    actions: Array<Action>;
    caption: string;
}
export interface QuickAction {
    id: "fault" | "request" | "demonstration" | "repair";
    label: string;
    needs: Array<string>;
    obstacle: string | null;
}
export interface Sample {
    at_us: Microseconds;
    name: string;
    written: boolean;
    harm: boolean;
    warning: boolean;
    amount: number | null;
    violated: Array<string>;
}
export interface Service {
    state: ServiceState;
    headline: string;
    reason: string;
    harm: boolean;
}
export type ServiceState = "up" | "partial" | "down" | "idle";
export interface SetupControl {
    id: string;
    label: string;
    kind: "stepper" | "choice" | "slider";
    options: Array<string>;
    chosen: number | null;
    value: string;
}
export interface SliderStop {
    label: string;
    press: Press;
}
export interface Story {
    marks: Array<StepMark>;
    next: NextMove;
    waits: boolean;
    caption: string | null;
    view: string;
    ending: Ending | null;
}
export interface Stretch {
    from_us: Microseconds;
    to_us: Microseconds;
    name: string;
    harm: boolean;
    warning: boolean;
    violated: Array<string>;
    when: string;
    written: boolean;
}
export interface Sweep {
    stretches: Array<Stretch>;
    samples: number;
    until_us: Microseconds;
    done: boolean;
    points: Array<Sample>;
    varies: boolean;
}
export interface Verification {
    passed: boolean;
    checks: number;
    skipped: "code" | "length" | null;
    errors: Array<Diagnostic>;
    failures: Array<Diagnostic>;
    notices: Array<Diagnostic>;
}
export interface Walkthrough {
    stops_us: Array<number>;
    views: Array<ViewName>;
    stop: number;
    text: string | null;
    off_route: boolean;
    other_plan: boolean;
}
export class Lab {
    emptyViews(): string[];
    faultBoard(selected: number | null): FaultBoard | null;
    goToStop(stop: number): Result<boolean>;
    groups(): GroupRow[];
    makeLesson(form?: LessonForm): Result<MadeLesson>;
    moveAction(ids: number[], at_us: number, options?: MoveOptions): Promise<Result<Moved>>;
    outages(from_us?: Microseconds, to_us?: Microseconds): Outage[];
    playgroundPlan(control?: string, option?: number): Result<Plan>;
    playground(): Playground | null;
    previewMove(ids: number[], at_us: number, options?: MoveOptions): Promise<Result<Moved>>;
    quickActions(): QuickAction[];
    quickPress(id: string, selected: number | null): Press | null;
    service(run?: Which): Service | null;
    walkthrough(): Walkthrough | null;
}
export function verifyScenario(name: string, text: string, options?: VerifyOptions): Result<Verification>;
