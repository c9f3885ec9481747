// The calls that the manual of this release shows. Only their names and required arguments are compared.
export class Lab {
    free(): void;
    actAll(actions: (Action | WrittenAction)[]): Result<Acted>;
    act(action: Action | WrittenAction): Result<Acted>;
    arrive(options?: JobOptions): Promise<Result<null>>;
    boards(): Board[];
    branches(): Branch[];
    challenge(): Challenge | null;
    commands(): CommandGroup[];
    cursor(): Cursor;
    events(from: number, to: number): EventRow[];
    explore(options?: ExploreOptions): Result<Exploration>;
    faultBoard(selected: number | null): FaultBoard | null;
    fingerprint(): string;
    firstDifference(): Difference | null;
    fork(name?: string): Result<number>;
    givenAnswer(selected?: string | null): GivenAnswer | null;
    givenPlan(text: string): Result<Plan>;
    goal(): boolean;
    hideAnswers(on: boolean): Result<null>;
    lies(): Lie[] | null;
    link(): Result<Uint8Array>;
    makeLesson(form?: LessonForm): Result<MadeLesson>;
    messages(): MessageRow[];
    movable(): Movable[];
    moveAction(ids: number[], at_us: number, options?: MoveOptions): Promise<Result<Moved>>;
    nodes(): NodeRow[];
    notices(both?: boolean): NoticeRow[];
    static open(source: LabSource, options?: LabOptions): Result<Lab>;
    operations(most: number): OperationRow[];
    paint(canvas: HTMLCanvasElement, view: ViewName, options: PaintOptions): Result<null>;
    pause(): void;
    plan(): object;
    play(): void;
    playgroundPlan(control?: string, option?: number, keep_actions?: boolean): Result<Plan>;
    playground(): Playground | null;
    programFailure(): ProgramFailure | null;
    programLog(node?: string): ProgramLog;
    program(): ProgramRow | null;
    provenance(): Provenance | null;
    quickPress(id: string, selected: number | null): Press | null;
    randomGiven(seed: number | string): Result<string | null>;
    rehearse(id: string, remedy?: boolean): Result<Rehearsal>;
    request(client: number, operation: Operation | string): Result<Acted>;
    runUntil(predicate: string | object, options?: RunUntilOptions & { within_us?: Microseconds }): Promise<Result<{reached: boolean, hint?: string}>>;
    scenarioFile(): Result<string>;
    seekEvent(n: number, options?: JobOptions): Promise<Result<null>>;
    seekTime(at_us: number, options?: JobOptions): Promise<Result<null>>;
    service(run?: Which): Service | null;
    setFocus(run: Which): Result<null>;
    setMutant(id: string, on: boolean): Result<null>;
    setSpeed(us_per_ms: number): Result<null>;
    slides(options?: SlidesOptions): Promise<Result<Deck>>;
    standings(options?: { there?: boolean; run?: Which }): StandingRow[];
    stepBack(kind?: StepKind): Result<null>;
    step(): Result<EventRow | null>;
    steps(): StepState[];
    still(view: ViewName, options?: Partial<PaintOptions> | Partial<SpaceTimeLook>): Result<Still>;
    story(): Story | null;
    svg(view: ViewName, options: PaintOptions): Result<string>;
    sweep(ids: number[], options?: SweepOptions): Promise<Result<Sweep>>;
    switchBranch(id: number): Result<null>;
    switches(board: string): SwitchGroup[];
    targets(view: ViewName, options: PaintOptions): Target[];
    testCode(code: string, options?: TestOptions): Promise<Result<TestReport>>;
    tick(elapsed_ms: number): TickResult;
    traitors(): Traitor[];
    turn(): Turn | null;
    undo(): Result<null>;
    verdicts(): VerdictRow[];
    walkthrough(): Walkthrough | null;
}
export class HistoryFile {
    free(): void;
    static begin(options?: HistoryOptions): Result<HistoryFile>;
    finish(): Result<HistoryContents>;
    judge(options?: { model?: HistoryModel, steps?: number }): Result<HistoryReport>;
    push(bytes: Uint8Array): Result<boolean>;
    svg(options: PaintOptions): Result<string>;
}
export class Exploration {
    finding(lang?: Lang): Result<Counterexample>;
    nextTask(): Uint8Array | null;
    query(): Result<Uint8Array>;
    report(report: Uint8Array): Result<boolean>;
    run(options?: JobOptions): Promise<Result<Explored>>;
}
export class Searcher {
    static open(query: Uint8Array): Result<Searcher>;
    run(task: Uint8Array): Promise<Result<Uint8Array>>;
}
export function scenarios(lang?: Lang): ScenarioCard[];
export function course(lang?: Lang): Course;
export function interview(lang?: Lang): InterviewGroup[];
export function readScenario(name: string, text: string): Result<ScenarioFile>;
export function verifyScenario(name: string, text: string, options?: VerifyOptions): Result<Verification>;
export function matchPattern(pattern: string | object, event: string | object, options?: LabOptions): Result<PatternMatch>;
