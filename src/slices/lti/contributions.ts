/** How links and line items take part in the rest of a course: modules, the gradebook and the audit trail. */

import { courseContents } from "#contributions/contents.ts";
import { copyChoice } from "#contributions/course-setup.ts";
import { gradedWork, gradeKey, type StudentGrade, ungraded } from "#contributions/grades.ts";
import { courseParts } from "#contributions/parts.ts";
import type { Subject } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { belongs, loadAccessByCourse, teaches } from "#slices/courses/api.ts";
import { visibleToStudents } from "#slices/materials/api.ts";
import { linkCompleted, linkRemoved, linkSaved } from "./events.ts";
import { linkSubject, selectLinks, toolsPath } from "./links/links.ts";
import { portableLinks } from "./links/portable.ts";
import { hasScores, hundredthsOf, selectLineItems } from "./services/line-items.ts";
import type { LtiLineItemsTable, LtiTables } from "./tables.ts";

const linksIn = (database: Database, courseId: string) =>
  selectLinks(database).where("course_id", "=", courseId).execute();

/** Those whose link students can see, and those with scores: hiding a link must not change anyone's total. */
async function lineItemsInGradebook(database: Database, courseId: string): Promise<LtiLineItemsTable[]> {
  const items = await selectLineItems(database, courseId).execute();
  if (items.length === 0) return [];
  const visible = await visibleToStudents(database, await linksIn(database, courseId));
  const shown: LtiLineItemsTable[] = [];
  for (const item of items)
    if (
      item.link_id === null ||
      visible.some(({ id }) => id === item.link_id) ||
      (await hasScores(database, item))
    )
      shown.push(item);
  return shown;
}

const lineItemsByIds = (database: Database, ids: readonly string[]) =>
  tablesOf<LtiTables>(database).selectFrom("lti_line_items").selectAll().where("id", "in", ids).execute();

const lineItemSubject = {
  kind: "tool_grade",
  path: ({ courseId }) => toolsPath(courseId),
  async seenBy({ database, actor }, ids) {
    const courseIds = (await lineItemsByIds(database, ids)).map((row) => row.course_id);
    const seen = new Map<string, { title: string }>();
    for (const [courseId, access] of await loadAccessByCourse(database, actor, courseIds)) {
      if (!belongs(access)) continue;
      const items = teaches(access)
        ? await selectLineItems(database, courseId).execute()
        : await lineItemsInGradebook(database, courseId);
      for (const { id, label } of items) if (ids.includes(id)) seen.set(id, { title: label });
    }
    return seen;
  },
} satisfies Subject;

export const ltiThings: readonly ThingKind[] = [
  {
    kind: linkSubject.kind,
    async named(database, ids) {
      const rows = await selectLinks(database).clearWhere().where("id", "in", ids).execute();
      return new Map(rows.map((row) => [row.id, { title: row.title, courseId: row.course_id }]));
    },
  },
  {
    kind: lineItemSubject.kind,
    async named(database, ids) {
      const rows = await lineItemsByIds(database, ids);
      return new Map(rows.map((row) => [row.id, { title: row.label, courseId: row.course_id }]));
    },
  },
];

const toolColumns = gradedWork({
  about: lineItemSubject,
  gradingPath: lineItemSubject.path,
  /** A tool may send its scores days later, so a missing score isn't missing work. */
  async inCourse(database, courseId) {
    const items = await selectLineItems(database, courseId).execute();
    const links = items.length === 0 ? [] : await linksIn(database, courseId);
    return items.map((item) => ({
      id: item.id,
      activityId: item.link_id ?? item.id,
      title: item.label,
      hundredthsMax: item.hundredths_max,
      dueAt: item.due_at,
      isDraft: links.some(({ id, published }) => id === item.link_id && !published),
      isStarted: () => hasScores(database, item),
    }));
  },
  async grades(database, { courseId, studentIds }) {
    const grades = new Map<string, StudentGrade>();
    const items = new Map((await selectLineItems(database, courseId).execute()).map((row) => [row.id, row]));
    if (items.size === 0) return grades;
    const scores = await tablesOf<LtiTables>(database)
      .selectFrom("lti_scores")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("person_id", "in", studentIds)
      .execute();
    for (const score of scores) {
      const item = items.get(score.line_item_id);
      if (item === undefined) continue;
      const hundredths = hundredthsOf(item, score);
      grades.set(gradeKey(item.id, score.person_id), {
        ...ungraded,
        hundredths,
        gradedAt: hundredths === null ? null : score.scored_at,
        isReleased: hundredths !== null,
        isSubmitted: hundredths !== null || score.submitted_at !== null,
        submittedAt: score.submitted_at,
      });
    }
    return grades;
  },
});

export const ltiContributions = [
  toolColumns,
  portableLinks,
  courseContents({
    about: linkSubject,
    inCourse: async (database, courseId) =>
      (await linksIn(database, courseId)).map(({ id, published }) => ({ id, isDraft: !published })),
    changes: [
      on([linkSaved], ({ courseId, linkId: id, isPublished }) => ({
        courseId,
        id,
        change: isPublished ? "published" : "drafted",
      })),
      on([linkRemoved], ({ courseId, linkId: id }) => ({ courseId, id, change: "deleted" })),
      on([linkCompleted], ({ courseId, linkId: id, studentId }) => ({
        courseId,
        id,
        change: "completed",
        studentIds: [studentId],
        hidesNames: false,
      })),
    ],
  }),
  courseParts(async (database, courseId) => {
    const visible = await visibleToStudents(database, await linksIn(database, courseId));
    const items = await selectLineItems(database, courseId).execute();
    const grades = items.some(({ link_id }) => link_id === null || visible.some(({ id }) => id === link_id));
    return { tools: visible.length > 0, grades };
  }),
  copyChoice({ name: "tools", isDefault: true, needs: ["gradebook", "places"] }),
];
