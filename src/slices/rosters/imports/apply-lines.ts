/** Applies the lines of a roster. What has changed since the preview, or isn't possible, is skipped and reported. */

import type { Contributors } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Applier } from "#kernel/imports/spec.ts";
import { unlessAllowed } from "#slices/identity/api.ts";
import {
  dropOtherIds,
  loadRecords,
  recordIdOf,
  records,
  saveExternalId,
  selectExternalIds,
} from "../external-ids.ts";
import type { Fields, Plan } from "../stored-values.ts";
import type { RosterSyncLinesTable, RosterSyncsTable, RostersTables } from "../tables.ts";
import { areEqual } from "./decide.ts";

type Line = RosterSyncLinesTable;

/** A line changes a dozen rows at most. Renaming a term, or ending someone's sessions or groups, can change hundreds. */
const linesPerStepMax = 25;
const isLarge = ({ kind, outcome }: Line) =>
  kind === "term" || (outcome === "remove" && (kind === "person" || kind === "enrollment"));

export const rosterApplier: Applier<RostersTables, RosterSyncsTable, Line> = {
  problem: unlessAllowed(hasRole("admin")),
  pending: (lines, row) => lines.where("position", ">=", row.rows_applied).limit(linesPerStepMax),
  async apply(given, row, lines, slices) {
    const step = { ...given, slices };
    const results: Partial<Line>[] = [];
    for (const line of lines) {
      if (isLarge(line) && results.length > 0) break;
      results.push(
        await applyLine(step, row, line).catch((error: unknown) => {
          if (error instanceof Refusal) return { skipped: error.message };
          throw error;
        }),
      );
      if (isLarge(line)) break;
    }
    return results;
  },
  advance: (_row, position) => ({ rows_applied: position + 1 }),
};

async function applyLine(
  step: Step<RostersTables> & { readonly slices: Contributors },
  row: RosterSyncsTable,
  line: Line,
): Promise<Partial<Line>> {
  if (line.plan === null) return {};
  const { kind, external_id: externalId } = line;
  const { plan } = line;
  const syncStep = { ...step, by: row.applied_by ?? row.made_by };
  const fields = plan.id === null ? { ...plan.after, ...(await parentIds(step, plan)) } : plan.after;
  if (plan.id !== null) {
    const here = (await loadRecords(step.tx, kind, [plan.id])).get(plan.id);
    // Renaming a term has already changed its courses.
    if (!areEqual(fields, here)) {
      if (!areEqual(plan.before ?? {}, here))
        return { skipped: "This changed after the preview. Import the roster again." };
      await records[kind].update(syncStep, plan.id, fields);
    }
  }
  // An earlier line has added the term that this one shares.
  const existing = plan.id ?? (plan.synced?.isShared ? await records.term.match(step.tx, fields) : null);
  const id = existing ?? (await records[kind].create(syncStep, fields, { byMail: row.by_mail }));
  if (plan.synced === null) return {};
  await saveExternalId(step, { kind, id, fields }, { externalId, synced: plan.synced });
  if (kind === "enrollment") await dropOtherIds(step.tx, kind, id, externalId);
  const personId = kind === "person" ? id : (fields.personId ?? null);
  return personId === line.person_id ? {} : { person_id: personId };
}

/** The course and person of a new enrollment, which earlier lines may have added. */
async function parentIds({ tx }: Step<RostersTables>, { parents }: Plan): Promise<Fields> {
  if (parents === undefined) return {};
  const find = async (kind: "course" | "person") => {
    const row = await selectExternalIds(tx, kind).where("external_id", "=", parents[kind]).executeTakeFirst();
    if (row === undefined) throw new Refusal("not_found", `Its ${kind} wasn't imported.`);
    return recordIdOf(row);
  };
  return { courseId: await find("course"), personId: await find("person") };
}
