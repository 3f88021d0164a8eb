import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { CourseRole } from "#contributions/membership.ts";
import { cutPage, decodeCursor, encodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { peoplePageOf } from "#slices/identity/api.ts";
import { isCourseStaff } from "../policy.ts";
import { courseIdField, Enrollment, EnrollmentOrigin, searchLengthMax } from "../schema.ts";
import { sectionFilterField } from "../sections/section-schema.ts";
import { isAmong, visibleStudents } from "../sections/sections-of-people.ts";
import { type CoursesTables, operation } from "../tables.ts";
import { enrollmentsOf } from "./enrollments.ts";

const input = z.strictObject({
  courseId: courseIdField,
  role: CourseRole.optional(),
  origin: EnrollmentOrigin.optional(),
  sectionId: sectionFilterField,
  withoutSection: z.boolean().optional().meta({ description: "Return only people who are in no section." }),
  linkId: z
    .string()
    .min(1)
    .max(64)
    .optional()
    .meta({ description: "Return only people who joined with this link." }),
  search: z
    .string()
    .max(searchLengthMax)
    .optional()
    .meta({ description: "Part of a name or email address. Case and accents don't matter." }),
  active: z
    .boolean()
    .optional()
    .meta({ description: "Filter by whether the person's account is active. Default: both." }),
  order: z
    .enum(["since", "name"])
    .default("since")
    .meta({ description: "The order: by when people first joined, or by name." }),
  ended: z
    .boolean()
    .default(false)
    .meta({ description: "Return the people who have left the course instead." }),
  ...pageFields,
});
type Input = z.output<typeof input> & { readonly among: ReadonlySet<string> | undefined };

/** Lists who is in a course, for instructors. */
export const listEnrollments = operation({
  name: "courses.listEnrollments",
  summary: "Lists the people in a course, with their roles and how they joined.",
  kind: "read",
  input,
  output: pageOf(Enrollment),
  policy: isCourseStaff,
  async handle({ input, found, db }) {
    const options = { ...input, among: await visibleStudents(db, found, input.sectionId) };
    const isAboutPeople = input.order === "name" || input.search !== undefined || input.active !== undefined;
    return isAboutPeople ? pageByName(db, options) : pageBySince(db, options);
  },
});

function enrollmentsWhere(
  db: Kysely<CoursesTables>,
  { courseId, role, origin, linkId, ended, among, withoutSection }: Input,
) {
  let select = db
    .selectFrom("enrollments")
    .where("course_id", "=", courseId)
    .where("ended_at", ended ? "is not" : "is", null)
    .where(isAmong("person_id", among));
  if (withoutSection)
    select = select.where(
      "person_id",
      "not in",
      db.selectFrom("section_members").select("person_id").where("course_id", "=", courseId),
    );
  if (role !== undefined) select = select.where("role", "=", role);
  if (origin !== undefined) select = select.where("origin", "=", origin);
  if (linkId !== undefined) select = select.where("origin_id", "=", linkId);
  return select;
}

async function pageBySince(db: Kysely<CoursesTables>, options: Input) {
  let select = enrollmentsWhere(db, options).selectAll().orderBy("id");
  if (options.cursor !== undefined) {
    const [after] = decodeCursor(options.cursor, ["text"]);
    select = select.where("id", ">", after);
  }
  const page = cutPage(
    await select.limit(options.limit + 1).execute(),
    options.limit,
    (row) => [row.id],
    (row) => row,
  );
  return { items: await enrollmentsOf(db, page.items), nextCursor: page.nextCursor };
}

/** Names belong to another slice, so sorting and searching happen here, among a few thousand people at most. */
async function pageByName(db: Kysely<CoursesTables>, options: Input) {
  const { search, active, limit, cursor } = options;
  const [nameKey, personId] = cursor === undefined ? [] : decodeCursor(cursor, ["text", "text"]);
  const after = nameKey === undefined || personId === undefined ? null : { nameKey, personId };
  const rows = await enrollmentsWhere(db, options).select("person_id").execute();
  const ids = rows.map((row) => row.person_id);
  const found = await peoplePageOf(db, ids, { search, active, after, limit: limit + 1 });
  const shown = found.slice(0, limit);
  const last = shown.at(-1);
  if (last === undefined) return { items: [], nextCursor: null };
  const shownIds = shown.map(({ person }) => person.id);
  const whole = await enrollmentsWhere(db, options).selectAll().where("person_id", "in", shownIds).execute();
  const byPerson = new Map(whole.map((row) => [row.person_id, row]));
  const inOrder = shownIds.map((id) => present(byPerson.get(id), "each was found among these rows"));
  return {
    items: await enrollmentsOf(db, inOrder),
    nextCursor: found.length > limit ? encodeCursor([last.nameKey, last.person.id]) : null,
  };
}
