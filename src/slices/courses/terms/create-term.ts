import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { foldKey } from "../course/keys.ts";
import { dayField, Term, termField, termsMax } from "../schema.ts";
import { type CoursesTables, operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { countCoursesIn, noneCurrent, requireDays, requireFreeName, termOf } from "./terms.ts";

/** Adds a term. Courses with this name as their term belong to it immediately. */
export const createTerm = operation({
  name: "courses.createTerm",
  summary:
    "Adds a term with its first and last day. Courses that already use this term's name become part of it.",
  kind: "command",
  input: z.strictObject({
    name: termField,
    firstDay: dayField("The first day, in the school's time zone"),
    lastDay: dayField("The last day"),
    isCurrent: z
      .boolean()
      .default(false)
      .meta({ description: "Whether this is the current term. There is always one." }),
  }),
  output: Term,
  policy: hasRole("admin"),
  refusals: { term_name_taken: "conflict", too_many_terms: "failed_precondition" },
  handle: (context) => addTerm({ ...context, by: changedBy(context.actor) }, context.input),
});

/** Refuses with `term_name_taken` or `too_many_terms`. */
export async function addTerm(
  { tx, now, newId, by }: Step<CoursesTables> & { readonly by: string },
  input: Pick<Term, "name" | "isCurrent"> & { readonly firstDay: string; readonly lastDay: string },
): Promise<Term> {
  requireDays(input);
  await requireFreeName(tx, input.name, null);
  const { count } = await tx
    .selectFrom("terms")
    .select((each) => each.fn.countAll<number>().as("count"))
    .executeTakeFirstOrThrow();
  if (Number(count) >= termsMax)
    throw new Refusal("too_many_terms", `A school can have at most ${termsMax} terms.`);
  if (input.isCurrent) await noneCurrent(tx);
  const row = {
    id: newId(),
    name: cleanLine(input.name),
    name_key: foldKey(input.name),
    first_day: input.firstDay,
    last_day: input.lastDay,
    current: input.isCurrent,
    version: 1,
    updated_by: by,
    updated_at: now,
  } as const;
  await tx.insertInto("terms").values(row).execute();
  return termOf(row, await countCoursesIn(tx, row.name_key));
}
