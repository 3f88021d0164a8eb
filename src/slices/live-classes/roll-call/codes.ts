/** The changing code of a check-in. It follows from a secret and the time, so showing it writes nothing. */
import { createHmac } from "node:crypto";
import type { ClassRow } from "../tables.ts";

/** A code is shown for this long, and accepted for as long again, so that there is time to type it. */
export const codeMs = 10_000;

/** Six digits. Null unless students can check in. */
export function codeAt(row: ClassRow, at: number): string | null {
  if (!isCheckInOpen(row)) return null;
  const digest = createHmac("sha256", row.code_secret)
    .update(String(Math.floor(at / codeMs)))
    .digest();
  return String(digest.readUIntBE(0, 6) % 1_000_000).padStart(6, "0");
}

/** Whether a host has started a check-in that hasn't ended. */
export function isCheckInOpen(row: ClassRow): row is ClassRow & { readonly code_secret: string } {
  return row.in_room === true && row.live_since !== null && row.code_secret != null;
}

/** Whether this is the current code, or the one before. */
export function acceptsCode(row: ClassRow, code: string, now: number): boolean {
  return [now, now - codeMs].some((at) => codeAt(row, at) === code);
}
