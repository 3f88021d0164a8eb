/** Merges two accounts of one person where it takes more than a new id in the rows. */

import type { Kysely } from "kysely";
import { gather } from "#kernel/contributions/point.ts";
import { type AccountMerge, conflictsShownMax, type MergeConflict } from "#kernel/declare/person-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import { anyActivitiesById } from "#slices/activities/api.ts";
import type { AssignmentsTables } from "../tables.ts";
import { givenFor, gradeThatCounts } from "./merge-grading.ts";
import { inDifferentGroups, mergeGroupWork } from "./merge-group-work.ts";
import { bothSubmitted, mergeWork } from "./merge-work.ts";

type Db = Kysely<AssignmentsTables>;

const rowsPerStep = 50;

/** Merges the next part. Returns whether there is more. */
export async function mergeInAssignments(
  step: Step<AssignmentsTables>,
  merge: AccountMerge,
): Promise<boolean> {
  return (await mergeDrafts(step, merge)) || (await mergeGroupWork(step.tx, merge)) || mergeWork(step, merge);
}

/** Merges two drafts by putting one text below the other. The student can delete what they don't need. Files move on their own. */
async function mergeDrafts({ tx }: Step<AssignmentsTables>, { from, into }: AccountMerge): Promise<boolean> {
  const both = await tx
    .selectFrom("submission_drafts as theirs")
    .innerJoin("submission_drafts as kept", (join) =>
      join.onRef("kept.assignment_id", "=", "theirs.assignment_id").on("kept.owner_key", "=", into),
    )
    .select([
      ...(["theirs.assignment_id as assignmentId", "theirs.text as text"] as const),
      ...(["theirs.updated_at as at", "kept.text as keptText", "kept.updated_at as keptAt"] as const),
    ])
    .where("theirs.owner_key", "=", from)
    .limit(rowsPerStep)
    .execute();
  for (const { assignmentId, text, at, keptText, keptAt } of both) {
    await tx
      .deleteFrom("submission_drafts")
      .where("assignment_id", "=", assignmentId)
      .where("owner_key", "=", from)
      .execute();
    await tx
      .updateTable("submission_drafts")
      .set((each) => ({
        text: unitedText(at > keptAt ? [keptText, text] : [text, keptText]),
        version: each("version", "+", 1),
      }))
      .where("assignment_id", "=", assignmentId)
      .where("owner_key", "=", into)
      .execute();
  }
  return both.length === rowsPerStep;
}

/** The older text first. If both are too long together, the student has to shorten them. */
export function unitedText([older, newer]: readonly [string, string]): string {
  if (older.trim() === newer.trim() || older.trim() === "") return newer;
  if (newer.trim() === "") return older;
  return `${older}\n\n---\n\n${newer}`;
}

/** Submissions that both accounts have, with their grades. */
export async function conflictsInAssignments(db: Db, merge: AccountMerge): Promise<MergeConflict[]> {
  const pairs = await bothSubmitted(db, merge, conflictsShownMax);
  const groupWork = await inDifferentGroups(db, merge, conflictsShownMax);
  const ids = [...pairs.map(({ into }) => into.assignment_id), ...groupWork.map((each) => each.assignmentId)];
  if (ids.length === 0) return [];
  const assignments = await anyActivitiesById(db, ids);
  const titleOf = (id: string) => assignments.get(id)?.title ?? "";
  const ofOwnWork = await gather(pairs, async ({ from, into }) => {
    const about = titleOf(into.assignment_id);
    const work = {
      code: "both_submitted",
      about,
      into: String(into.attempt),
      from: String(from.attempt),
      result: String(into.attempt + from.attempt),
    };
    const [kept, other] = [await givenFor(db, into), await givenFor(db, from)];
    return [
      work,
      ...bothGraded({ about, activityId: into.assignment_id }, kept, other, gradeThatCounts(kept, other)),
    ];
  });
  const ofGroupWork = groupWork.flatMap(({ assignmentId, kept, theirs, counting }) =>
    bothGraded(
      { about: titleOf(assignmentId), activityId: assignmentId },
      kept.grade,
      theirs.grade,
      counting.grade,
    ),
  );
  return [...ofOwnWork, ...ofGroupWork];
}

type Grade = { readonly hundredths: number } | undefined;

function bothGraded(
  work: { readonly about: string; readonly activityId: string },
  kept: Grade,
  other: Grade,
  counting: Grade,
): MergeConflict[] {
  if (kept === undefined || other === undefined) return [];
  const points = ({ hundredths }: typeof kept) => String(hundredths / 100);
  return [
    {
      code: "both_graded",
      ...work,
      into: points(kept),
      from: points(other),
      result: points(counting ?? kept),
    },
  ];
}
