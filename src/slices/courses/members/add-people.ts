import { z } from "zod";
import { CourseRole } from "#contributions/membership.ts";
import { peoplePerCallMax } from "#shared/people-per-call.ts";
import {
  emailField,
  emailOrUsernameField,
  inviteNewcomer,
  mailsInvitation,
  nameField,
  personByEmail,
} from "#slices/identity/api.ts";
import { activeRole } from "../course/courses.ts";
import { invites } from "../imports/importer.ts";
import { managesCourse } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { enroll, findEnrollment } from "./enrollments.ts";

const Outcome = z
  .enum(["added", "invited", "already_in", "unknown", "deactivated"])
  .meta({ id: "AddedOutcome" });

/**
 * Enrolls several people at once. People who are already in the course keep their role. When an admin does this and the school
 * sends email, people without an account get an invitation.
 */
export const addPeople = operation({
  name: "courses.addPeople",
  summary: "Adds people to a course by their email addresses, and says what happened to each.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    role: CourseRole,
    people: z
      .array(
        z
          .strictObject({
            email: emailOrUsernameField,
            name: nameField
              .optional()
              .meta({ description: "For a new account. Default: the address up to its @." }),
          })
          .meta({ id: "PersonToAdd" }),
      )
      .min(1)
      .max(peoplePerCallMax),
  }),
  output: z.object({ outcomes: z.array(Outcome).meta({ description: "In the order of `people`." }) }),
  policy: managesCourse,
  refusals: { course_full: "failed_precondition" },
  prepare: async ({ services }) => ({ sendsMail: mailsInvitation(undefined, services) }),
  async handle(context) {
    const { input, actor, tx, facts } = context;
    const { courseId, role } = input;
    const origin = (await activeRole(tx, actor, courseId)) === "instructor" ? "instructor" : "admin";
    const add = (personId: string) =>
      enroll(context, { courseId, personId, role, origin, by: changedBy(actor) });

    async function outcomeOf({
      email,
      name,
    }: (typeof input.people)[number]): Promise<z.output<typeof Outcome>> {
      const person = await personByEmail(tx, email);
      if (person !== null) {
        if (!person.active) return "deactivated";
        if ((await findEnrollment(tx, courseId, person.id))?.ended_at === null) return "already_in";
        await add(person.id);
        return "added";
      }
      const address = emailField.safeParse(email).data;
      if (address === undefined || !facts.sendsMail || !invites(actor)) return "unknown";
      const newcomer = { email: address, name: name ?? address.slice(0, address.indexOf("@")), byMail: true };
      const personId = await inviteNewcomer(context, newcomer);
      if (personId === null) return "unknown";
      await add(personId);
      return "invited";
    }

    const outcomes: z.output<typeof Outcome>[] = [];
    for (const person of input.people) outcomes.push(await outcomeOf(person));
    return { outcomes };
  },
});
