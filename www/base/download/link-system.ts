/**
 * Tells from a link's text whether one system's small module can open it. This runs before any wasm has loaded, and also in the
 * inline script, so it only looks for a few marks in the packed form (`src/app/share/link/`). The lab validates the link.
 */

/** The only packed format that small modules read. */
const FORMAT = 3;
const HEAD = 4;
/** The length limit bounds the work, because a text can inflate a thousandfold. A comparison has a second branch after `*`. */
const LINK = /^#v1\.([\w-]{1,30000})(\*|$)/;
/** The code of the phrase `,"system":"`. A pair of two systems has it twice. */
const SYSTEM = "\x19";
/** The keys of an own lesson and, in the design's JSON text, of a recording and of given logs. */
const NEEDS_FULL_MODULE = /lesson":|"(recording|logs)\\"/;
/** The system in a scenario's id, which follows the two-byte code of the first phrase. */
const SCENARIO_SYSTEM = /^..(\w+)\//;

/** The system of a link's run, or "" if the link needs the full module or cannot be read. */
export async function systemOfLink(hash: string): Promise<string> {
  const content = await contentOf(hash).catch(() => "");
  const [, plan, secondRun] = content.split(SYSTEM);
  if (!plan || secondRun || NEEDS_FULL_MODULE.test(content)) return "";
  const system = /^\w+/.exec(plan)?.[0] ?? "";
  // A small module would drop another system's scenario.
  const scenarioSystem = SCENARIO_SYSTEM.exec(content)?.[1] ?? system;
  return scenarioSystem === system ? system : "";
}

async function contentOf(hash: string): Promise<string> {
  const text = LINK.exec(hash)?.[1] ?? "";
  const binary = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
  const deflated = new Response(Uint8Array.from(binary, (letter) => letter.charCodeAt(0)));
  const inflated = new Response(deflated.body?.pipeThrough(new DecompressionStream("deflate-raw")));
  const packed = new Uint8Array(await inflated.arrayBuffer());
  return packed[0] === FORMAT ? new TextDecoder().decode(packed.subarray(HEAD)) : "";
}
