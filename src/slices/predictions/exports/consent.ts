/** Who allows research on their data, and what happens when they no longer do. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { loadConsent, type Purpose } from "#slices/consent/api.ts";
import { personErasureBegun, personMerged } from "#slices/identity/api.ts";
import { consentChanged } from "../events.ts";
import type { ExportKind } from "../schema.ts";
import type { PredictionsTables } from "../tables.ts";
import { downloadableMs } from "./exports.ts";

export const research: Purpose = {
  name: "research",
  mode: "opt_in",
  async onChange(step, { personId, isGiven, previousSince }) {
    if (!isGiven) await stopExports(step, { kinds: ["research"], madeSince: previousSince });
    step.emit(consentChanged, { personId, isGiven });
  },
};

/** The people who had consented by this time, and still do. */
export async function consentingAt(database: Database, at: number): Promise<Set<string>> {
  const { of, chosenIds } = await loadConsent(database, research);
  return new Set(chosenIds.filter((id) => of(id).isGiven && of(id).since <= at));
}

/** Stops the exports that are being written or can be downloaded, and were asked for from `madeSince` until `now`. */
export async function stopExports(
  { tx, now }: { readonly tx: Database; readonly now: number },
  { kinds, madeSince }: { readonly kinds: readonly ExportKind[]; readonly madeSince: number },
): Promise<void> {
  await tablesOf<PredictionsTables>(tx)
    .updateTable("feature_exports")
    .set({ state: "withdrawn", file: null })
    .where("kind", "in", kinds)
    .where("created_at", ">=", Math.max(madeSince, now - downloadableMs + 1))
    .where("created_at", "<=", now)
    .where("state", "in", ["working", "ready"])
    .execute();
}

/**
 * Stops all research exports when an account is erased or merged: erasure ends consent, and a merge can bring in a refusal. By
 * now, no row says whether that person had consented.
 */
export const onAccountEnded: ClusterSubscriber = {
  where: "once",
  name: "predictions.onAccountEnded",
  events: [personErasureBegun, personMerged],
  async take({ database, event }) {
    await stopExports({ tx: database, now: event.at }, { kinds: ["research"], madeSince: 0 });
  },
};
