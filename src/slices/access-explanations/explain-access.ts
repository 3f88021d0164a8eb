import { z } from "zod";
import { present } from "#base/assert.ts";
import { exactTime } from "#base/time.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { actsOf, explain, requirePerson } from "./explain.ts";
import { findThing, policiesOf } from "./policy.ts";
import { Explanation, idField, kindField, operation, personIdField } from "./schema.ts";

/**
 * Says why someone can see a thing: for everything that can be done with it, whether the person may, by which rule, and
 * from which facts.
 */
export function explainAccessWith(things: readonly ThingKind[]) {
  return operation({
    name: "access.explainAccess",
    summary:
      "Explains what a person can do with a course, material, assignment, submission or question, and why.",
    kind: "read",
    input: z.strictObject({ personId: personIdField, kind: kindField, id: idField }),
    output: Explanation,
    policy: policiesOf(things).asksWhy,
    refusals: { names_hidden: "forbidden" },
    underView: "closed",
    async handle({ input, db, now, slices }) {
      const { personId, kind, id } = input;
      const person = await requirePerson(db, personId);
      const thing = present(await findThing(things, db, { kind, id }), "the policy has found it");
      return explain(
        { db, slices, now: exactTime(now) },
        { person, thing, asked: actsOf(slices, kind, { id, personId }) },
      );
    },
  });
}
