/** Line items: the columns that tools have in the gradebook (Assignment and Grade Services 2.0 §3.2). */

import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ActivityRow, FactSource } from "#slices/activities/api.ts";
import { activitySubject, insertActivity, newActivity, withActivities } from "#slices/activities/api.ts";
import { linkSubject, requireRoomInCourse, workPath } from "../links/links.ts";
import { paths } from "../protocol/paths.ts";
import { instantOf, sentInstant, sentNumber } from "../protocol/values.ts";
import { foreignText, pointsMax, titleLengthMax } from "../schema.ts";
import type { LtiLineItemsTable, LtiScoresTable, LtiTables } from "../tables.ts";

export const SentLineItem = z.object({
  label: z.string().regex(/\S/, "Can't be blank."),
  scoreMaximum: sentNumber(z.number().min(0.01).max(pointsMax)),
  resourceLinkId: foreignText(64).nullish(),
  resourceId: foreignText(255).nullish(),
  tag: foreignText(255).nullish(),
  endDateTime: sentInstant,
});
export type SentLineItem = z.output<typeof SentLineItem>;

export const lineItemSubject = activitySubject(
  "tool_grade",
  ({ courseId, parentId }) =>
    parentId === undefined ? workPath(courseId) : linkSubject.path({ courseId, id: parentId }),
  { forObservers: true },
);

/** The line items of a course, oldest first. With `toolId`, only that tool's. */
export async function lineItemsIn(
  database: Database,
  courseId: string,
  toolId?: string,
): Promise<LtiLineItemsTable[]> {
  const rows = await tablesOf<LtiTables>(database)
    .selectFrom("lti_line_items")
    .selectAll()
    .where("course_id", "=", courseId)
    .orderBy("id")
    .execute();
  return withActivities(
    database,
    rows.filter((row) => (toolId ?? row.tool_id) === row.tool_id),
  );
}

export function lineItemColumns(item: SentLineItem) {
  return {
    title: cleanLine(item.label).slice(0, titleLengthMax),
    points_max_hundredths: Math.round(item.scoreMaximum * 100),
    resource_id: item.resourceId ?? null,
    tag: item.tag ?? null,
    due_at: instantOf(item.endDateTime),
  };
}

export async function insertLineItem(
  { tx, newId, now, actor }: Step<LtiTables> & { readonly actor: Actor },
  place: Pick<LtiLineItemsTable, "course_id" | "tool_id">,
  item: SentLineItem,
): Promise<LtiLineItemsTable> {
  await requireRoomInCourse(tx, "lti_line_items", place.course_id);
  const common = {
    kind: lineItemSubject.kind,
    parent_id: item.resourceLinkId || null,
    published: true,
    graded: true,
  };
  const row = newActivity({ actor, now }, { id: newId(), ...place, ...common, ...lineItemColumns(item) });
  await insertActivity(tx, row, "lti_line_items");
  return row;
}

export function lineItemUrl(issuer: string, row: Pick<LtiLineItemsTable, "id" | "course_id">): string {
  return `${issuer}${paths.lineItems(row.course_id)}/${row.id}`;
}

/** The grade that a score means, in hundredths of a point. Null if there is none. */
export function hundredthsOf(item: ActivityRow, score: LtiScoresTable | undefined): number | null {
  return score?.fraction == null ? null : Math.round(score.fraction * item.points_max_hundredths);
}

/** Whether any student has a score in this line item. */
export async function hasScores(database: Database, item: LtiLineItemsTable): Promise<boolean> {
  const score = await tablesOf<LtiTables>(database)
    .selectFrom("lti_scores")
    .select("id")
    .where("course_id", "=", item.course_id)
    .where("line_item_id", "=", item.id)
    .limit(1)
    .executeTakeFirst();
  return score !== undefined;
}

const scoresOf = (database: Database, { course_id }: ActivityRow, personIds: readonly string[]) =>
  tablesOf<LtiTables>(database)
    .selectFrom("lti_scores")
    .selectAll()
    .where("course_id", "=", course_id)
    .where("person_id", "in", personIds);

/** The tool shows its score itself, so there is nothing to release. */
export const lineItemFacts: FactSource = async (database, item, personIds) =>
  (await scoresOf(database, item, personIds).where("line_item_id", "=", item.id).execute()).map((score) => {
    const hundredths = hundredthsOf(item, score);
    const grade = hundredths === null ? {} : { hundredths, graded_at: score.scored_at, released_at: 0 };
    const is_submitted = hundredths !== null || score.submitted_at !== null;
    return [score.person_id, { is_started: true, is_submitted, submitted_at: score.submitted_at, ...grade }];
  });
