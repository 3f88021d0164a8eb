import { z } from "zod";
import { present } from "#base/assert.ts";
import { exactTime } from "#base/time.ts";
import { CourseRole } from "#contributions/membership.ts";
import { decideOperation } from "#kernel/access/view.ts";
import { decodeCursor, encodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { membersOfCourse, rolesIn, staffRoles } from "#slices/courses/api.ts";
import { actorOfPerson, peopleByIds } from "#slices/identity/api.ts";
import { actsOf, outcome } from "./explain.ts";
import { findThing, hidesOwner, policiesOf } from "./policy.ts";
import { ActName, idField, kindField, operation } from "./schema.ts";

const AccessLine = z
  .object({
    personId: z.string(),
    name: z.string(),
    role: CourseRole.nullable(),
    sees: z.boolean().meta({ description: "Whether the person can see that it exists." }),
    reason: serverText.nullable().meta({ description: "Why the person can't see it. Null if they can." }),
    may: z.array(ActName).meta({ description: "Everything the person can do with it." }),
  })
  .meta({ id: "AccessLine" });

/** Lists everyone in the thing's course with what they can do. Admins of the school can do everything too. */
export function listAccessWith(things: readonly ThingKind[]) {
  return operation({
    name: "access.listAccess",
    summary: "Lists the people in a course, and what each can do with something in it.",
    kind: "read",
    // Checks several policies for each person on the page.
    cost: "heavy",
    input: z.strictObject({ kind: kindField, id: idField, ...pageFields }),
    output: pageOf(AccessLine),
    policy: policiesOf(things).asksAbout,
    underView: "closed",
    async handle({ input, db, now, slices }) {
      const thing = present(await findThing(things, db, input), "the policy has found it");
      if (thing.courseId === null) return { items: [], nextCursor: null };
      const { courseId } = thing;
      const hides = await hidesOwner(things, db, input);
      const { personIds, next } = await membersOfCourse(db, {
        courseId,
        // Listing the students who can see a submission would reveal whose it is.
        roles: hides ? staffRoles : CourseRole.options,
        after: input.cursor === undefined ? "" : decodeCursor(input.cursor, ["text"])[0],
        limit: input.limit,
      });
      const people = await peopleByIds(db, personIds);
      const roles = await rolesIn(db, courseId, personIds);
      const items: z.output<typeof AccessLine>[] = [];
      for (const personId of personIds) {
        const person = people.get(personId);
        const asking = await actorOfPerson(db, personId);
        if (person === undefined || asking === null) continue;
        const decided = [];
        for (const { act, operation: asked, input: about } of actsOf(slices, input.kind, {
          id: input.id,
          personId,
        })) {
          const question = {
            actor: asking,
            input: about as never,
            database: db,
            now: exactTime(now),
            slices,
          };
          decided.push({ act, ...outcome(await decideOperation(asked, question), asked, person) });
        }
        const [first] = decided;
        items.push({
          personId,
          name: person.name,
          role: roles.get(personId) ?? null,
          sees: first?.allowed ?? false,
          reason: first?.reason ?? null,
          may: decided.flatMap(({ act, allowed }) => (allowed && act !== null ? [act] : [])),
        });
      }
      return { items, nextCursor: next === null ? null : encodeCursor([next]) };
    },
  });
}
