// The package's functions for links. They use the types of the lab's declarations, to which scripts/npm/package.mjs appends them.

/**
 * Opens a link to a run, and replays it up to the link's moment. `text` is the whole URL, or its part from `#v1.` on. Errors in the
 * text are always in English. Pass a `signal` for links from others, which can ask for a long replay.
 */
export function openLink(text: string, options?: LabOptions & JobOptions): Promise<Result<Lab>>;

/** The link to a run at its cursor, as `#v1.…`. Append it to the URL of a published lab, or pass it to `netsplit run --link`. */
export function linkOf(lab: Lab): Promise<Result<string>>;
