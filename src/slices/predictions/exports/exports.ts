/** The rules for exported files. */
import { dayMs } from "#base/time-units.ts";
import type { FeatureExportsTable } from "../tables.ts";

/** How long an export can be downloaded. No row holds its blob, and such blobs are deleted after this time. */
export const downloadableMs = dayMs;
/** For the whole school, within the time that files are kept. */
export const exportsPerDayMax = 20;

export function stateOfExport(
  row: FeatureExportsTable,
  now: number,
): FeatureExportsTable["state"] | "expired" {
  const isOpen = row.state === "ready" || row.state === "working";
  return isOpen && now >= row.created_at + downloadableMs ? "expired" : row.state;
}
