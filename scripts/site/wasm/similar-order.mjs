// Orders byte strings so that each follows those with which it shares the most.

/** The length of the pieces that are compared, in bytes. */
const PIECE = 6;
/** A piece that more strings have is always within gzip's reach. */
const OWNERS_MAX = 1000;
/** A piece counts as near for this many bytes. */
const REACH = 24_000;
/** Added to each string's number of pieces, so that a tiny string does not win by one match. */
const HANDICAP = 20;

/**
 * @param {Buffer[]} strings
 * @returns {number[]} their indexes. The next one always has the greatest share of its pieces in the bytes just before it.
 */
export function similarOrder(strings) {
  const pieces = sharedPieces(strings);
  const nearCounts = new Float64Array(strings.length);
  const sizes = Float64Array.from(pieces, (own) => own.length + HANDICAP);
  const order = [];
  let oldest = 0;
  let nearBytes = 0;
  while (order.length < strings.length) {
    const next = greatestShare(nearCounts, sizes);
    order.push(next);
    nearCounts[next] = -Infinity;
    count(pieces[next], 1, nearCounts);
    nearBytes += strings[next].length;
    for (; nearBytes > REACH && order[oldest] !== next; oldest++) {
      count(pieces[order[oldest]], -1, nearCounts);
      nearBytes -= strings[order[oldest]].length;
    }
  }
  return order;
}

/** @typedef {{ owners: number[], nearCopies: number }} Piece */

/**
 * For each string, the pieces that it shares with a few others.
 * @param {Buffer[]} strings
 * @returns {Piece[][]}
 */
function sharedPieces(strings) {
  const ownersOf = new Map();
  for (const [index, bytes] of strings.entries()) {
    for (let at = 0; at + PIECE <= bytes.length; at++) {
      const hash = (Math.imul(bytes.readInt32LE(at), 0x9e3779b1) ^ Math.imul(bytes.readInt32LE(at + PIECE - 4), 0x85ebca6b)) >> 1;
      const owners = ownersOf.get(hash);
      if (!owners) ownersOf.set(hash, [index]);
      else if (owners.at(-1) !== index) owners.push(index);
    }
  }
  const pieces = strings.map(() => []);
  for (const owners of ownersOf.values()) {
    if (owners.length < 2 || owners.length > OWNERS_MAX) continue;
    const piece = { owners, nearCopies: 0 };
    for (const owner of owners) pieces[owner].push(piece);
  }
  return pieces;
}

/**
 * Notes that a string's pieces have come within reach (1), or have left it (-1).
 * @param {Piece[]} pieces
 * @param {1 | -1} change
 * @param {Float64Array} nearCounts by string
 */
function count(pieces, change, nearCounts) {
  for (const piece of pieces) {
    const wasNear = piece.nearCopies > 0;
    piece.nearCopies += change;
    if (wasNear && piece.nearCopies > 0) continue;
    for (const owner of piece.owners) nearCounts[owner] += change;
  }
}

/** @param {Float64Array} parts @param {Float64Array} wholes */
function greatestShare(parts, wholes) {
  let best = 0;
  for (let index = 1; index < parts.length; index++) {
    if (parts[index] * wholes[best] > parts[best] * wholes[index]) best = index;
  }
  return best;
}
