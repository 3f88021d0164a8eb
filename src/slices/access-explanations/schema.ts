/** The API's types for access. Times are milliseconds UTC. */

import { z } from "zod";
import { declaredKinds } from "#kernel/contributions/declared-kinds.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { actsOn } from "#kernel/declare/things.ts";

/** Operations without tables of their own. They ask the policies of other slices. */
export const operation = operationFor<Record<never, never>>();

export const operationNameLengthMax = 200;
export const inputLengthMax = 20_000;

/** The kinds of things that people can ask about. */
export const kindField = declaredKinds((slices) => [
  ...new Set(actsOn.of(slices).map(({ kind }) => kind)),
]).meta({ id: "ThingKind", description: "What it is. `submission` is a student's work." });
export const idField = z.uuid().meta({ description: "The id, as shown in its address." });
export const personIdField = z.uuid().meta({ description: "The id of the person." });

export const ActName = declaredKinds((slices) => [
  ...new Set(actsOn.of(slices).flatMap(({ acts }) => acts.map(({ act }) => act))),
]);
const actField = ActName.meta({ id: "Act", description: "An action." });

const Thing = z
  .object({
    kind: z.string(),
    id: z.string(),
    title: z.string(),
    courseId: z
      .string()
      .nullable()
      .meta({ description: "The course it's in. Null if it belongs to the school." }),
  })
  .meta({ id: "Thing" });

export const DecidedAct = z
  .object({
    act: actField.nullable().meta({ description: "Null if you asked about an operation by name." }),
    allowed: z.boolean(),
    reason: serverText
      .nullable()
      .meta({ description: "The message that the person gets instead. Null if allowed." }),
    rule: z.string().meta({ description: "Who is allowed to do it, in words." }),
    operation: z.string().meta({ description: "The operation whose policy decided." }),
  })
  .meta({ id: "DecidedAct" });
export type DecidedAct = z.output<typeof DecidedAct>;

export const DecidedRule = z
  .object({
    act: actField.nullable(),
    rule: z.string(),
    allowed: z.boolean(),
    reason: serverText.nullable(),
  })
  .meta({ id: "DecidedRule" });
export type DecidedRule = z.output<typeof DecidedRule>;

export const FoundFact = z
  .object({
    about: z.string().meta({ description: "The kind, such as `person`, `course` or `material`." }),
    title: z.string().meta({ description: "The name, or the id if it has no name." }),
    fact: z.string().meta({ description: "What was checked, such as `role`, `published` or `enrolledAt`." }),
    found: z.string().nullable().meta({ description: "`yes`, `no` or another word. Null if there is none." }),
    foundAt: z.int().nullable().meta({ description: "The time, if the fact is one." }),
    id: z.string(),
  })
  .meta({ id: "FoundFact" });
export type FoundFact = z.output<typeof FoundFact>;

export const Explanation = z
  .object({
    person: z
      .object({ personId: z.string(), name: z.string(), roles: z.string(), active: z.boolean() })
      .meta({ id: "AskedPerson" }),
    thing: Thing.nullable(),
    acts: z.array(DecidedAct),
    rules: z.array(DecidedRule).meta({ description: "The results of the rules that this rule combines." }),
    facts: z.array(FoundFact),
  })
  .meta({ id: "Explanation" });
export type Explanation = z.output<typeof Explanation>;
