import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import { notByToken } from "#kernel/declare/policy.ts";
import { addStudent, allowsSignUp } from "#slices/identity/api.ts";
import { enroll } from "../members/enrollments.ts";
import { managesCourse } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { setSections } from "../sections/section-members.ts";
import { type CoursesTables, operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { waitingIn } from "./join-requests.ts";
import { requestIdsField } from "./schema.ts";

/**
 * Creates the accounts and enrolls them. It takes ids, so that "all" never includes someone whom the instructor hasn't seen,
 * and it takes no role. An access token can't do it, because the account would outlive the token.
 */
export const admitStudents = operation({
  name: "courses.admitStudents",
  summary: "Admits people who are waiting: each gets an account, and is enrolled as a student.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, requestIds: requestIdsField }),
  output: z.object({
    admitted: z.int().meta({ description: "People who were no longer waiting don't count." }),
  }),
  policy: notByToken(managesCourse),
  refusals: { sign_up_off: "failed_precondition", course_full: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, slices, now } = context;
    if (!(await allowsSignUp(tx, slices)))
      throw new Refusal("sign_up_off", "Your school doesn't let students create accounts. Ask an admin.");
    const requests = await waitingIn(tx, input.courseId, now)
      .selectAll()
      .where("id", "in", input.requestIds)
      .orderBy("id")
      .execute();
    let admitted = 0;
    for (const request of requests) if (await admit(context, request, changedBy(actor))) admitted++;
    return { admitted };
  },
});

async function admit(
  step: CommandContext<CoursesTables, unknown, unknown>,
  request: CoursesTables["join_requests"],
  by: string,
) {
  const { tx } = step;
  const { id, course_id: courseId, link_id: linkId } = request;
  await tx.deleteFrom("join_requests").where("id", "=", id).execute();
  const personId = await addStudent(step, request);
  if (personId === null) return false;
  await tx
    .insertInto("admissions")
    .values({ person_id: personId, course_id: courseId, request_id: id })
    .execute();
  const way =
    linkId === null ? ({ origin: "join_code" } as const) : ({ origin: "link", originId: linkId } as const);
  await enroll(step, { courseId, personId, role: "student", ...way, by });
  if (linkId === null) return true;
  const link = await tx
    .selectFrom("course_links")
    .select("section_id")
    .where("id", "=", linkId)
    .executeTakeFirst();
  if (link?.section_id != null) await setSections(step, courseId, new Map([[personId, [link.section_id]]]));
  return true;
}
