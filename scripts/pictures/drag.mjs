// Adds a pointer to an animation. It drags the line that cuts one node off.

const FRAME_MS = 80;
const APPROACH_FRAMES = 8;
const DRAG_FRAMES = 16;
/** How long the pointer rests before it lets go. */
const REST_MS = 640;

/** @typedef {import("../../www/share/animation/shots.ts").Shot} Shot */
/** @typedef {{ x: number, y: number }} Point */
/** @typedef {{ islands: number[][], servers: number[], from_us: number }} Cut the first side has only the node */

/** The run stands still for the drag, at the first shot from `cut.from_us` on. @param {Iterable<Shot>} shots @param {Cut} cut */
export function* withDrag(shots, cut) {
  let cut_line = null;
  for (const shot of shots) {
    if (!cut_line && shot.at_us >= cut.from_us) cut_line = yield* drag(shot, cut);
    yield { ...shot, picture: () => shot.picture({ cut_line }) };
  }
}

/** Returns the line, as the lab takes it. @param {Shot} shot @param {Cut} cut */
function* drag(shot, { islands, servers }) {
  const svg = shot.picture({ algorithm: false });
  const [width, height] = / width="([\d.]+)" height="([\d.]+)"/.exec(svg).slice(1).map(Number);
  const [start, end] = lineBeside(
    placeOf(svg, islands[0][0]),
    servers.map((node) => placeOf(svg, node)),
  );
  const lineTo = (to) => [start.x / width, start.y / height, to.x / width, to.y / height];
  const shown = (ms, changes, overlay) => ({
    ...shot,
    ms,
    picture: () => shot.picture(changes).replace("</svg>", `${overlay}$&`),
  });

  for (const at of way({ x: start.x - 40, y: start.y + 120 }, start, APPROACH_FRAMES))
    yield shown(FRAME_MS, {}, pointer(at, false));
  for (const at of way(start, end, DRAG_FRAMES)) {
    // As in the page, the sides appear once the line has passed between the nodes.
    const isCutting = Math.hypot(at.x - start.x, at.y - start.y) > Math.hypot(at.x - end.x, at.y - end.y);
    if (isCutting) yield shown(FRAME_MS, { islands, cut_line: lineTo(at) }, pointer(at, true));
    else yield shown(FRAME_MS, {}, trail(start, at) + pointer(at, true));
  }
  yield shown(REST_MS, { islands, cut_line: lineTo(end) }, pointer(end, true));
  return lineTo(end);
}

/** @param {string} svg @param {number} node @returns {Point} */
function placeOf(svg, node) {
  const [, x, y] = new RegExp(`<circle cx="([\\d.]+)" cy="([\\d.]+)"[^>]* data-id="node:${node}"`).exec(svg);
  return { x: Number(x), y: Number(y) };
}

/** The ends of a line across the way from a server to the middle of the ring. @param {Point} server @param {Point[]} ring */
function lineBeside(server, ring) {
  const mean = (axis) => ring.reduce((sum, place) => sum + place[axis], 0) / ring.length;
  const inward = { x: mean("x") - server.x, y: mean("y") - server.y };
  const end = (side) => ({ x: server.x + 0.38 * inward.x + side * inward.y, y: server.y + 0.38 * inward.y - side * inward.x });
  return [end(-0.9), end(0.9)];
}

/** The places of a move with a gentle start and stop. @param {Point} from @param {Point} to @param {number} frames */
function* way(from, to, frames) {
  for (let frame = 1; frame <= frames; frame++) {
    const part = (1 - Math.cos((Math.PI * frame) / frames)) / 2;
    yield { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
  }
}

/** @param {Point} from @param {Point} to */
const trail = (from, to) =>
  `<path d="M${from.x} ${from.y}L${to.x} ${to.y}" stroke="#1B1F24" stroke-width="2" stroke-dasharray="6 4"/>`;

/** An arrow, with a ring while the button is down. @param {Point} at @param {boolean} isDown */
const pointer = ({ x, y }, isDown) => `<g transform="translate(${x} ${y})">
  ${isDown ? '<circle r="13" fill="none" stroke="#9A6A12" stroke-width="4"/>' : ""}
  <path d="M0 0V22L5.5 17L9.5 26L13.5 24L9.5 15.5H16.5Z" fill="#FFFFFF" stroke="#1B1F24" stroke-width="1.6" stroke-linejoin="round"/>
</g>`;
