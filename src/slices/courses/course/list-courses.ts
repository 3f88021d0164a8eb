import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { scopeTeaches, seesDrafts, teachingRoles } from "../access/course-access.ts";
import { maySeeCourses } from "../policy.ts";
import { Course, CourseState } from "../schema.ts";
import { operation } from "../tables.ts";
import { courseOf } from "./courses.ts";
import { foldKey } from "./keys.ts";

/** Lists courses, newest first, with your role in each. Admins can list all of them. */
export const listCourses = operation({
  name: "courses.listCourses",
  summary: "Lists your courses, newest first.",
  kind: "read",
  tool: true,
  input: z.strictObject({
    view: z
      .enum(["mine", "all"])
      .default("mine")
      .meta({ description: "`all` returns every course at the school. Admins only." }),
    term: z
      .string()
      .min(1)
      .max(100)
      .optional()
      .meta({ description: "Return only courses in this term. Case and accents don't matter." }),
    state: CourseState.optional().meta({ description: "Return only courses in this state." }),
    ...pageFields,
  }),
  output: pageOf(Course),
  policy: maySeeCourses,
  underView: "narrowed",
  async handle({ input, actor, db }) {
    const personId = actor.kind === "person" ? actor.personId : "";
    let select = db
      .selectFrom("courses")
      .leftJoin("enrollments", (join) =>
        join
          .onRef("enrollments.course_id", "=", "courses.id")
          .on("enrollments.person_id", "=", personId)
          .on("enrollments.ended_at", "is", null),
      )
      .selectAll("courses")
      .select("enrollments.role as role");
    select = select.where("courses.trashed_at", "is", null).where("courses.staged", "=", false);
    const shown = actor.kind === "person" ? actor.view?.courseId : undefined;
    if (shown != null) select = select.where("courses.id", "=", shown);
    const isPreview = actor.kind === "person" && actor.view?.preview !== undefined;
    if (input.view === "mine" && !isPreview)
      select = select
        .where("enrollments.id", "is not", null)
        // This extra condition narrows what the read depends on, so that changes to other courses don't make it run again.
        .where(
          "courses.id",
          "in",
          db.selectFrom("enrollments").select("course_id").where("person_id", "=", personId),
        );
    if (!seesDrafts(actor) && !isPreview)
      select = select.where((each) =>
        each.or([
          each("courses.published", "=", true),
          ...(scopeTeaches(actor) ? [each("enrollments.role", "in", teachingRoles)] : []),
        ]),
      );
    if (input.term !== undefined) select = select.where("courses.term_key", "=", foldKey(input.term));
    if (input.state !== undefined)
      select = select.where("courses.archived_at", input.state === "archived" ? "is not" : "is", null);
    if (input.state === "draft" || input.state === "published")
      select = select.where("courses.published", "=", !(input.state === "draft"));
    const page = await pageById(select, input, "newest first", "courses.id");
    return {
      ...page,
      items: page.items.map(({ role, ...row }) => courseOf(row, actor, isPreview ? "student" : role)),
    };
  },
});
