/** What tools do with their line items. A tool never sees those of another tool, or any other column. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { denyNotFound, refusalOfDecision, systemOnly } from "#kernel/declare/policy.ts";
import { moveToTrash, removeActivity, saveActivity } from "#slices/activities/api.ts";
import { courseFullRefusals, linkRows } from "../links/links.ts";
import { type LtiLineItemsTable, type LtiTables, operation } from "../tables.ts";
import {
  type Caller,
  callerFields,
  changeRefusals,
  requireToolInCourse,
  requireToolMayChange,
} from "./access.ts";
import { hasScores, insertLineItem, lineItemColumns, lineItemsIn, SentLineItem } from "./line-items.ts";

export const lineItemIdField = z.string().max(64);

/** As in the specification, but with our id instead of its URL. */
export const LineItem = z.object({
  id: z.string(),
  label: z.string(),
  scoreMaximum: z.number(),
  resourceLinkId: z.string().optional(),
  resourceId: z.string().optional(),
  tag: z.string().optional(),
  endDateTime: z.string().optional(),
});

function lineItemOfRow(row: LtiLineItemsTable): z.output<typeof LineItem> {
  return {
    id: row.id,
    label: row.title,
    scoreMaximum: row.points_max_hundredths / 100,
    ...(row.parent_id !== null && { resourceLinkId: row.parent_id }),
    ...(row.resource_id !== null && { resourceId: row.resource_id }),
    ...(row.tag !== null && { tag: row.tag }),
    ...(row.due_at !== null && { endDateTime: new Date(row.due_at).toISOString() }),
  };
}

/** Refuses unless it's one of the caller's. */
export async function requireLineItem(
  db: Kysely<LtiTables>,
  { courseId, toolId, lineItemId }: Caller & { readonly lineItemId: string },
): Promise<LtiLineItemsTable> {
  const row = (await lineItemsIn(db, courseId, toolId)).find(({ id }) => id === lineItemId);
  if (row === undefined) throw refusalOfDecision(denyNotFound("line item"));
  return row;
}

export const listLineItems = operation({
  name: "lti.listLineItems",
  summary: "Lists a tool's line items in a course.",
  kind: "read",
  input: z.strictObject(callerFields),
  output: z.object({ items: z.array(LineItem) }),
  policy: systemOnly,
  async handle({ input, db, now }) {
    await requireToolInCourse(db, input, exactTime(now));
    const rows = await lineItemsIn(db, input.courseId, input.toolId);
    return { items: rows.map(lineItemOfRow) };
  },
});

export const saveLineItem = operation({
  name: "lti.saveLineItem",
  summary: "Adds or changes a tool's line item. Its link never changes.",
  kind: "command",
  input: z.strictObject({ ...callerFields, lineItemId: lineItemIdField.nullable(), item: SentLineItem }),
  output: LineItem,
  policy: systemOnly,
  refusals: { ...changeRefusals, ...courseFullRefusals },
  announcesGrades: ({ input: { courseId, lineItemId } }) =>
    lineItemId === null ? null : { courseId, activityIds: [lineItemId] },
  async handle(context) {
    const { input, tx, now } = context;
    const { courseId, toolId, lineItemId, item } = input;
    await requireToolMayChange(tx, input, now);
    if (lineItemId !== null) {
      const row = await requireLineItem(tx, { ...input, lineItemId });
      return lineItemOfRow(await saveActivity(context, row, lineItemColumns(item), "lti_line_items"));
    }
    const [link] = item.resourceLinkId ? await linkRows.byIds(tx, [item.resourceLinkId]) : [];
    if (item.resourceLinkId && (link?.course_id !== courseId || link.tool_id !== toolId))
      throw invalidField("resourceLinkId", "This tool has no such link in this course.");
    return lineItemOfRow(await insertLineItem(context, { course_id: courseId, tool_id: toolId }, item));
  },
});

export const removeLineItem = operation({
  name: "lti.removeLineItem",
  summary: "Takes a tool's line item out of the gradebook. Its scores stay in the students' data.",
  kind: "command",
  input: z.strictObject({ ...callerFields, lineItemId: lineItemIdField }),
  output: z.object({}),
  policy: systemOnly,
  refusals: changeRefusals,
  async handle(context) {
    const { input, tx, now } = context;
    await requireToolMayChange(tx, input, now);
    const row = await requireLineItem(tx, input);
    if (await hasScores(tx, row)) await moveToTrash(context, row);
    else await removeActivity(context, row, "lti_line_items");
    return {};
  },
});
