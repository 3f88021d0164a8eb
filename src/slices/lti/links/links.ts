/** The rows of links, and who sees them. */
import type { Kysely } from "kysely";
import type { CourseAccess } from "#contributions/membership.ts";
import type { Subject } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { belongs, courseRow, loadAccessByCourse, teaches } from "#slices/courses/api.ts";
import { loadVisibility } from "#slices/materials/api.ts";
import { linkSaved } from "../events.ts";
import { linksMax } from "../schema.ts";
import type { LtiLinksTable, LtiTables } from "../tables.ts";

export const linkRows = courseRow<LtiTables>()({ table: "lti_links", noun: "tool link", idField: "linkId" });

/** Links that aren't removed, oldest first. */
export function selectLinks(database: Database) {
  return tablesOf<LtiTables>(database)
    .selectFrom("lti_links")
    .selectAll()
    .where("removed_at", "is", null)
    .orderBy("id");
}

/** The links that someone with this access sees: staff all, others those that are published and not in a hidden module. */
export async function seenLinks(
  database: Database,
  links: readonly LtiLinksTable[],
  accessIn: (courseId: string) => CourseAccess | undefined,
): Promise<LtiLinksTable[]> {
  const isVisible = await loadVisibility(database, links);
  return links.filter((link) => {
    const access = accessIn(link.course_id) ?? { kind: "outsider" };
    return teaches(access) || (belongs(access) && isVisible(link));
  });
}

export const toolsPath = (courseId: string) => `/courses/${courseId}/tools`;

export const linkSubject = {
  kind: "tool_link",
  path: ({ courseId, id }) => `${toolsPath(courseId)}/${id}`,
  async seenBy({ database, actor }, ids) {
    const rows = await selectLinks(database).where("id", "in", ids).execute();
    const courseIds = rows.map((row) => row.course_id);
    const accessByCourse = await loadAccessByCourse(database, actor, courseIds);
    const seen = await seenLinks(database, rows, (courseId) => accessByCourse.get(courseId));
    return new Map(seen.map(({ id, title }) => [id, { title }]));
  },
} satisfies Subject;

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
  { tx, now, emit }: Pick<Step<LtiTables>, "tx" | "now" | "emit">,
  link: NewLink,
  by: string,
): Promise<void> {
  await requireRoomInCourse(tx, "lti_links", link.course_id);
  await tx
    .insertInto("lti_links")
    .values({ ...link, published: false, version: 1, updated_by: by, updated_at: now })
    .execute();
  emit(linkSaved, { linkId: link.id, courseId: link.course_id, isPublished: false });
}
