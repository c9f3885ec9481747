/** Moves flags apart that lie close together, so that each can be grasped. */

import { type Extent, MARK_RADIUS } from "../track.ts";

/** `x` is the place of its time, and `width` that of a handle, or null for a plain flag. */
type Item = { x: number; width: number | null };
/** The room of a flag's shape, and of its target for a pointer. */
export type Place = Extent & { x: number; target: Extent };

/** The distance in pixels between neighbors, if the track has room for it. */
const APART = 24;

/**
 * @param target the width of a plain flag's target, where no neighbor narrows it
 * @param avoidsHandle false while the handle is dragged, when the other flags hold still
 */
export function spread<T extends Item>(items: T[], width: number, target: number, avoidsHandle: boolean): (T & Place)[] {
  const plain = items.filter((item) => item.width === null).sort((a, b) => a.x - b.x);
  const handle = items.find((item) => item.width !== null);
  if (!handle?.width) return inRoom(plain, { left: 0, right: width }, target);
  const earlier = plain.filter(({ x }) => x <= handle.x).length;
  // The handle leaves room for the flags on each side, as long as it still covers its own time.
  const first = earlier > 0 && handle.x > APART ? APART + 1 : 0;
  const last = earlier < plain.length && handle.x < width - APART ? width - APART - 1 : width;
  const left = Math.max(0, Math.min(Math.max(first, handle.x - handle.width / 2), last - handle.width));
  const own = { left, right: left + handle.width };
  const placed = { ...handle, ...own, target: own };
  if (!avoidsHandle) return [placed, ...inRoom(plain, { left: 0, right: width }, target)];
  // At an end of the track, the flags under the handle stand on its other side.
  const split = left < APART ? 0 : width - own.right < APART ? plain.length : earlier;
  return [
    placed,
    ...inRoom(plain.slice(0, split), { left: 0, right: left }, target),
    ...inRoom(plain.slice(split), { left: own.right, right: width }, target),
  ];
}

/** Pushes the flags to the right until they are apart, and then back to the left until they fit. */
function inRoom<T extends Item>(items: T[], room: Extent, target: number): (T & Place)[] {
  const apart = Math.min(APART, (room.right - room.left) / items.length);
  const edge = Math.min(apart / 2, MARK_RADIUS + 1);
  const centers: number[] = [];
  for (const { x } of items) centers.push(Math.max(x, room.left + edge, (centers.at(-1) ?? -Infinity) + apart));
  const last = (n: number) => room.right - edge - (items.length - 1 - n) * apart;
  const places = centers.map((center, n) => Math.min(center, last(n)));
  return items.map((item, n) => {
    const center = places[n] ?? item.x;
    const between = (other: number | undefined, otherwise: number) => (other === undefined ? otherwise : (center + other) / 2);
    const left = Math.max(center - target / 2, between(places[n - 1], room.left));
    const right = Math.min(center + target / 2, between(places[n + 1], room.right));
    return { ...item, left: center - MARK_RADIUS, right: center + MARK_RADIUS, target: { left, right } };
  });
}
