// The declarations and class members that f137bcb added or changed.
export interface LessonForm {
    title?: string;
    question?: string;
    prediction?: { question: string; answers: string[]; right: number } | null;
    steps?: string[];
    takeaway?: string;
    view?: ViewName;
    views?: ViewName[];
    captions?: string[];
    explanation?: string;
}
export type LabSource =
| ({ scenario: string; seed?: number | bigint | string; plan?: object; steps?: boolean } & PlanChanges)
| ({ plan: object; seed?: number | bigint | string; steps?: boolean } & PlanChanges)
| ({ system: string; seed?: number | bigint | string; free_play?: boolean } & PlanChanges)
| { link: Uint8Array };
export interface PlanChanges {
    settings?: Record<string, number | boolean | string>;
    mutants?: string[];
    servers?: number;
    clients?: number;
}
export type NodeName = string | number;
export type WrittenAction =
| { crash: NodeName } | { restart: NodeName } | { "restart-empty": NodeName } | { pause: NodeName } | { resume: NodeName }
| { slow: { node: NodeName; service: string; queue: number } }
| { cut: WrittenCut }
| { heal: string[] } | { hold: string[] } | { release: string[] }
| { channel: Record<string, unknown> } | "reset-channels"
| { clog: { links: string[]; lasts: string } }
| { "swizzle-clog": { nodes: NodeName[]; step: string; free: NodeName[] } }
| { deliver: string } | { drop: string } | { duplicate: string } | { swap: [string, string] } | { choose: string }
| { delay: { message: string; by: string } }
| { "clock-jump": { node: NodeName; by: string } }
| { "clock-rate": { node: NodeName; ppm: number } }
| { disk: { node: NodeName; act: Record<string, boolean | number | string> } }
| { request: { client: NodeName; ask: string; of?: NodeName } }
| { system: { verb: string; node: NodeName; args?: number[]; text?: string } }
| { traitor: { node: NodeName; lie: string; to?: NodeName[] } }
| { "two-faces": { node: NodeName; second: NodeName[] } }
| { "write-by-hand": NodeName }
| { tell: { node: NodeName; lies?: Record<string, string> } };
export type WrittenCut =
| { islands: NodeName[][] } | { isolate: NodeName } | { ring: NodeName[] } | { links: string[] }
| { bridge: { bridge: NodeName; left: NodeName[]; right: NodeName[] } }
| { "one-way": { from: NodeName[]; to: NodeName[] } };
export interface SlidesOptions extends JobOptions {
    from_us?: Microseconds;
    to_us?: Microseconds;
    view?: ViewName;
    paint?: Partial<PaintOptions>;
    onProgress?: (progress: { done: number; total: number }) => void;
}
export interface PaintOptions {
    width: number;
    height: number;
    dpr?: number;
    theme?: "light" | "dark" | "forced";
    selected?: string | null;
    hover?: string | null;
    focus?: string | null;
    islands?: NodeId[][] | null;
    layout?: "ring" | "row" | "two-sites";
    moved?: [NodeId, number, number][];
    chosen?: NodeId[];
    choices?: [NodeId, string][];
    camera?: [number, number, number] | null;
    log_first?: number | null;
    log_row?: number;
    history?: HistoryLook;
    span?: [Microseconds, Microseconds] | null;
    reduced_motion?: boolean;
    verdicts_elsewhere?: boolean;
    callout_elsewhere?: boolean;
    there?: boolean;
    run?: Which;
    both?: boolean;
}
export interface ActionKind {
    family: "nodes" | "messages" | "links" | "partitions" | "time" | "disks" | "order" | "other";
    names: Array<string>;
    repairs: Array<string>;
}
export interface ActiveFault {
    id: string;
    text: string;
    has_control: boolean;
    repair: Press;
}
export interface Course {
    tour: Array<string>;
    tracks: Array<Track>;
    playgrounds: Array<PlaygroundEntry>;
    unlisted: Array<string>;
    replaced: Array<string>;
}
export interface Deck {
    title: string;
    about: string;
    from_us: Microseconds;
    to_us: Microseconds;
    count: number;
    moments_us: Array<number>;
    slides: Array<Slide>;
}
export interface Given {
    title: string;
    hint: string;
    example: string;
    text: string | null;
    view: ViewName;
    start_us: Microseconds;
}
export interface GivenAnswer {
    headline: string;
    reason: string;
    caption: string;
    trial: [string, Action] | null;
}
export interface HistoryPage {
    operations: number;
    caption: string;
    shown: Array<HistoryOperation>;
    boxes: Array<[number, number, number, number]>;
    question: string | null;
}
export interface Introduction {
    view: ViewName;
    about: string;
    suggestions: Array<string>;
}
export interface MadeLesson {
    file: string;
    title: string;
    question: string;
    steps: Array<MadeStep>;
    expected: string;
    left_out: Array<string>;
    stops: Array<MadeStop>;
    explanation: string;
    takeaway: string;
    differs: boolean;
}
export interface MadeStop {
    caption: string;
    at_us: Microseconds;
    event: number;
    step: number | null;
}
export interface Pacing {
    factor: number;
    callout: string | null;
}
export interface Playground {
    system: string;
    title: string;
    about: string;
    suggestions: Array<string>;
    demonstrations: Array<Suggestion>;
    controls: Array<SetupControl>;
    tabs: ViewName[];
    from_stop: number | null;
    given: string | null;
}
export interface PlaygroundEntry {
    id: string;
    system: string;
    name: string;
    featured: boolean;
    walkthrough: string | null;
}
export interface QuickAction {
    id: "fault" | "request" | "demonstration" | "repair";
    label: string;
    needs: Array<string>;
    obstacle: string | null;
    waiting: string | null;
}
export interface Rehearsal {
    plan: Plan;
    view: ViewName;
    start_us: Microseconds;
    end_us: Microseconds;
    steps: Array<RehearsedStep>;
    result: string;
    harm: number | null;
}
export interface RehearsedStep {
    at_us: Microseconds;
    text: string;
}
export interface RequestForm {
    about: string;
    key: string;
    client_keys: Array<string>;
    targets: Array<NodeId>;
    fixed_key: boolean;
    numbers: Array<number>;
    verb_notice: string | null;
    number_notice: string | null;
    target_notice: string | null;
}
export type RunKind = {
    "name": "custom";
    introduction: Introduction | null;
} | {
    "name": "recording";
    program: ProgramRow;
} | {
    "name": "playground";
    playground: Playground;
    introduction: Introduction | null;
    omitted: Array<string>;
    is_tall: boolean;
} | {
    "name": "lesson";
    is_made: boolean;
} | {
    "name": "walkthrough";
} | {
    "name": "challenge";
} | {
    "name": "exercise";
};
export interface SetupControl {
    id: string;
    label: string;
    kind: "stepper" | "choice" | "slider";
    options: Array<string>;
    chosen: number | null;
    value: string;
    keeps_actions: boolean;
}
export interface Slide {
    title: string;
    text: string;
    choices: Array<string>;
    picture: Still;
    view: ViewName;
    at_us: Microseconds;
    link: Uint8Array | null;
}
export interface Still {
    svg: string;
    width: number;
    height: number;
    description: string;
}
export interface Suggestion {
    id: string;
    title: string;
    question: string;
    lesson: string;
    remedy: string | null;
}
export class HistoryFile {
    hideAnswers(on: boolean): Result<null>;
    still(options: PaintOptions): Result<Still>;
}
export class Lab {
    actAll(actions: (Action | WrittenAction)[]): Result<Acted>;
    act(action: Action | WrittenAction): Result<Acted>;
    actionKinds(): ActionKind[];
    freePlay(): Introduction | null;
    givenAnswer(selected?: string | null): GivenAnswer | null;
    givenPlan(text: string): Result<Plan>;
    given(): Given | null;
    hideAnswers(on: boolean): Result<null>;
    kind(): RunKind;
    pacing(): Pacing | null;
    planFromStop(): Plan | null;
    playgroundPlan(control?: string, option?: number, keep_actions?: boolean): Result<Plan>;
    questionViews(): ViewName[];
    rehearse(id: string, remedy?: boolean): Result<Rehearsal>;
    request(client: number, operation: Operation | string): Result<Acted>;
    reviseLesson(form?: LessonForm): Result<MadeLesson>;
    runUntil(predicate: string | object, options?: RunUntilOptions & { within_us?: Microseconds }): Promise<Result<{reached: boolean, hint?: string}>>;
    serverRange(): number[];
    setPacing(on: boolean): Result<null>;
    slides(options?: SlidesOptions): Promise<Result<Deck>>;
    still(view: ViewName, options?: Partial<PaintOptions> | Partial<SpaceTimeLook>): Result<Still>;
}
export class TraceDiagram {
    still(look?: Partial<SpaceTimeLook>): Result<Still>;
}
