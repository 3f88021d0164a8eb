/** The rows of links, and who sees them. */

import type { Kysely } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { FactSource } from "#slices/activities/api.ts";
import {
  activityRows,
  activitySubject,
  newActivity,
  recordFacts,
  withActivities,
} from "#slices/activities/api.ts";
import { linksMax } from "../schema.ts";
import type { LtiLinksTable, LtiTables } from "../tables.ts";
import { findTool } from "../tools/tools.ts";

export const linkRows = activityRows<LtiTables>()({
  table: "lti_links",
  noun: "tool link",
  idField: "linkId",
});

/** The page that lists the links of a course. */
export const workPath = (courseId: string) => `/courses/${courseId}/work`;

export const linkSubject = activitySubject(
  "tool_link",
  ({ courseId, id }) => `/courses/${courseId}/tools/${id}`,
  { forObservers: true },
);

/** The links of a course, oldest first. */
export async function linksIn(database: Database, courseId: string): Promise<LtiLinksTable[]> {
  const rows = await tablesOf<LtiTables>(database)
    .selectFrom("lti_links")
    .selectAll()
    .where("course_id", "=", courseId)
    .orderBy("id")
    .execute();
  return withActivities(database, rows);
}

export const courseFullRefusals = { course_tools_full: "failed_precondition" } as const;

/** Refuses if the course can't have another of these. */
export async function requireRoomInCourse(
  tx: Kysely<LtiTables>,
  table: "lti_links" | "lti_line_items",
  courseId: string,
): Promise<void> {
  const { count } = await tx
    .selectFrom(table)
    .select(({ fn }) => fn.countAll().as("count"))
    .where("course_id", "=", courseId)
    .executeTakeFirstOrThrow();
  if (Number(count) >= linksMax)
    throw new Refusal(
      "course_tools_full",
      `A course can have at most ${linksMax} ${table === "lti_links" ? "links to tools" : "columns from tools"}.`,
    );
}

export type NewLink = Pick<LtiLinksTable, "id" | "course_id" | "tool_id" | "title" | "url" | "custom">;

/** Adds a link as a draft. */
export async function insertLink(
  { tx, now, actor }: Pick<Step<LtiTables>, "tx" | "now"> & { readonly actor: Actor },
  link: NewLink,
): Promise<void> {
  await requireRoomInCourse(tx, "lti_links", link.course_id);
  await linkRows.insert(
    tx,
    newActivity({ actor, now }, { ...link, kind: linkSubject.kind, source_id: null }),
  );
}

/** Refuses to bring back a link whose tool is gone. */
export async function requireTool(tx: Kysely<LtiTables>, linkId: string): Promise<void> {
  const { tool_id } = await tx
    .selectFrom("lti_links")
    .select("tool_id")
    .where("id", "=", linkId)
    .executeTakeFirstOrThrow();
  if ((await findTool(tx, tool_id)) === undefined)
    throw new Refusal("tool_removed", "An admin has removed this link's tool.", {
      kind: "failed_precondition",
    });
}

export const linkFacts: FactSource = async (database, link, personIds) => {
  const rows = await tablesOf<LtiTables>(database)
    .selectFrom("lti_link_completions")
    .select("person_id")
    .where("link_id", "=", link.id)
    .where("person_id", "in", personIds)
    .execute();
  return rows.map((row) => [row.person_id, { is_started: true, is_submitted: true }]);
};

/** Records that a student has done a link. It stays done. */
export async function completeLink(
  tx: Kysely<LtiTables>,
  completion: LtiTables["lti_link_completions"],
): Promise<void> {
  await tx
    .insertInto("lti_link_completions")
    .values(completion)
    .onConflict((conflict) => conflict.doNothing())
    .execute();
  await recordFacts(tx, linkFacts, completion.link_id, [completion.person_id]);
}
