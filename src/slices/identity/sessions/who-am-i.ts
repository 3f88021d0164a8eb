import { z } from "zod";
import { present } from "#base/assert.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import { previewedStudentId, type SchoolRole } from "#kernel/declare/actor.ts";
import { languageField } from "#kernel/declare/language-field.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { CoursesTaughtBy } from "../courses-taught.ts";
import { chosenLanguage } from "../people/language.ts";
import { findPerson } from "../people/people.ts";
import { signedInPerson } from "../policy.ts";
import { Person, roleField, Session } from "../schema.ts";
import { operation } from "../tables.ts";
import { secondStepDue } from "../two-step/second-step-due.ts";
import { sessionOfRow } from "./sessions.ts";

/** Returns the person behind the token with the roles that it can use. Includes the session, unless a program asks. */
export function whoAmIWith(coursesTaughtBy: CoursesTaughtBy) {
  return operation({
    name: "identity.whoAmI",
    summary: "Returns who is signed in, and what the session can do.",
    kind: "read",
    input: z.strictObject({}),
    output: z
      .object({
        person: Person,
        roles: z.array(roleField).meta({ description: "The school-wide roles that this session may use." }),
        scope: z.enum(["full", "student", "faculty", "launch"]),
        timeZone: z.string().nullable().meta({
          description: "The person's own time zone. Null if they use the school's.",
        }),
        language: languageField.nullable().meta({
          description: "The person's own language. Null if they use the school's.",
        }),
        session: Session.nullable().meta({ description: "Null for an access token." }),
        view: z
          .object({
            viewerName: z.string().meta({ description: "The person who is really signed in." }),
            courseId: z
              .string()
              .nullable()
              .meta({ description: "The only course that is shown. Null for all." }),
            until: z.int().meta({ description: "When it ends automatically." }),
            isPreview: z.boolean().meta({
              description: "Whether this is the view of a student of the course, not of a particular person.",
            }),
          })
          .meta({ id: "CurrentView" })
          .nullable()
          .meta({ description: "Set while someone else is viewing the school as this person." }),
        secondStepDue: z.enum(["set_up", "sign_in"]).nullable().meta({
          id: "SecondStepDue",
          description:
            "What the school requires before this session can be renewed: setting up two-step sign-in, or signing in with it.",
        }),
        isLocked: z.boolean().meta({ description: "Whether private data needs `unlockPrivateData` first." }),
      })
      .meta({ id: "WhoAmI" }),
    policy: signedInPerson,
    whileClosed: "open",
    underView: "open",
    examples: [{ summary: "See who is signed in", input: {} }],
    async handle({ actor, db }) {
      const { personId, sessionId, roles, scope, view, isLocked = false } = personOf(actor);
      const isPreview = view?.preview !== undefined;
      const found = await findPerson(db, isPreview ? view.viewerId : personId);
      const row = present(found, "the actor is a person with a row");
      const person = isPreview ? { ...row, ...previewedStudent } : row;
      const session = await evenInView(db)
        .selectFrom("sessions")
        .selectAll()
        .where("id", "=", sessionId)
        .executeTakeFirst();
      const zone = await db
        .selectFrom("person_time_zones")
        .select("time_zone")
        .where("person_id", "=", person.id)
        .executeTakeFirst();
      return {
        person,
        roles: [...roles],
        scope,
        isLocked,
        timeZone: zone?.time_zone ?? null,
        // People who view the school as someone else keep reading their own language.
        language: await chosenLanguage(db, view?.viewerId ?? personId),
        session: session === undefined ? null : sessionOfRow(session),
        secondStepDue:
          session === undefined || view !== undefined
            ? null
            : await secondStepDue(db, session, coursesTaughtBy),
        view:
          view === undefined
            ? null
            : {
                viewerName: (await findPerson(db, view.viewerId))?.name ?? "",
                courseId: view.courseId,
                until: session?.view_until ?? 0,
                isPreview,
              },
      };
    },
  });
}

/** The stand-in for a new student. */
const previewedStudent = {
  id: previewedStudentId,
  name: "A student",
  sortName: "A student",
  studentNumber: null,
  email: "",
  roles: ["student"] satisfies SchoolRole[],
};
