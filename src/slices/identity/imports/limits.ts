/** The limits of an import, and when someone has to confirm the number of deactivated accounts. */
import { dayMs } from "#base/time-units.ts";

export const importBytesMax = 32 * 1_024 * 1_024;
export const importRowsMax = 200_000;
/** Accounts are deactivated if they're missing from the file, so more than a few need a second look. */
const deactivationsUnaskedMax = 20;
const deactivationsUnaskedShareMax = 0.05;
/** How long the rows of an import are kept for its report. */
export const importRetentionMs = 90 * dayMs;

/** Whether someone has to confirm this number of deactivations. */
export function needsConfirmation(deactivations: number, activePeople: number): boolean {
  return (
    deactivations > deactivationsUnaskedMax ||
    (deactivations > 0 && deactivations > activePeople * deactivationsUnaskedShareMax)
  );
}
