import { z } from "zod";
import { withPersonFact } from "#kernel/access/explain-policy.ts";
import { isWithinCourses } from "#kernel/declare/actor.ts";
import { allow, denyForbidden, signedInPolicy } from "#kernel/declare/policy.ts";
import { coursesTaughtBy, loadCourseAccess, teaches } from "#slices/courses/api.ts";
import { operation } from "./operation.ts";

const ListedCourse = z
  .object({ courseId: z.string(), code: z.string(), title: z.string(), term: z.string() })
  .meta({ id: "AssistantCourse" });

/** The policy names the courses that it found, so that the kernel can check them against those that the token is limited to. */
const teachesSome = signedInPolicy<unknown, z.output<typeof ListedCourse>[]>(
  "teaches a course",
  async ({ actor, database }) => {
    const found = [];
    for (const { id, ...course } of actor.kind === "person"
      ? await coursesTaughtBy(database, actor.personId)
      : [])
      if (isWithinCourses(actor, id) && teaches(await loadCourseAccess(database, actor, id)))
        found.push({ courseId: id, ...course });
    const decision =
      found.length === 0 ? denyForbidden("Only people who teach a course can do this.") : allow;
    return {
      ...withPersonFact(decision, actor, { signedIn: true }),
      found,
      courseIds: found.map(({ courseId }) => courseId),
    };
  },
);

/** Unlike `courses.listCourses`, it works with a token for certain courses. */
export const listTaughtCourses = operation({
  name: "assistants.listTaughtCourses",
  summary: "Lists the courses that you can write drafts for.",
  kind: "read",
  forAssistants: true,
  input: z.strictObject({}),
  output: z.object({ courses: z.array(ListedCourse) }),
  policy: teachesSome,
  handle: async ({ found }) => ({ courses: found }),
});
