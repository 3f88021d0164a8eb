/**
 * The position that a client has seen, such as `4711.9f3a21c0`: a number, and the history it belongs to. A restored
 * school has a new history. Positions from other histories are ignored, because waiting for them would never end.
 */
import type { Store } from "#engines/store/port.ts";

const historyLength = 8;
const pattern = /^(\d{1,15})(?:\.([0-9a-f]{8}))?$/;
/** The format of a position, for documentation. */
export const positionPattern = "^\\d{1,15}\\.[0-9a-f]{8}$";

export function positionText(position: number, { history }: Pick<Store, "history">): string {
  return `${position}.${history.slice(0, historyLength)}`;
}

/**
 * The position that an answer must include, or null if `text` belongs to another history or names none. Throws
 * `SyntaxError` for invalid text.
 */
export function positionOf(text: string, { history }: Pick<Store, "history">): number | null {
  const match = pattern.exec(text);
  if (match === null) throw new SyntaxError(`"${text}" is not a position`);
  return match[2] === history.slice(0, historyLength) ? Number(match[1]) : null;
}

/** The position that a client keeps after an answer: the later one, within the same history. */
export function latestPosition(answered: string | null, kept: string | null): string | null {
  if (answered === null || kept === null) return answered ?? kept;
  const [ours, theirs] = [pattern.exec(answered), pattern.exec(kept)];
  const isSameHistory = ours !== null && ours[2] === theirs?.[2];
  return isSameHistory && Number(theirs?.[1]) > Number(ours[1]) ? kept : answered;
}
