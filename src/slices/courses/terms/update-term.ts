import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { foldKey } from "../course/keys.ts";
import { dayField, idField, renamedCoursesMax, Term, termField, versionField } from "../schema.ts";
import { type CoursesTables, operation, type TermsTable } from "../tables.ts";
import { changedBy, nextVersion, requireVersion } from "../versions.ts";
import { countCoursesIn, noneCurrent, requireDays, requireFreeName, termOf } from "./terms.ts";

/** Changes the given fields. If you rename a term, its courses move with it. */
export const updateTerm = operation({
  name: "courses.updateTerm",
  summary: "Changes a term's name or dates, or makes it the current term.",
  kind: "command",
  input: z.strictObject({
    termId: idField("the term"),
    version: versionField("the term"),
    name: termField.optional(),
    firstDay: dayField("The first day, in the school's time zone").optional(),
    lastDay: dayField("The last day").optional(),
    isCurrent: z.boolean().optional(),
  }),
  output: Term,
  policy: hasRole("admin"),
  refusals: {
    unknown_term: "not_found",
    stale_version: "conflict",
    term_name_taken: "conflict",
    term_too_large: "failed_precondition",
  },
  async handle({ input, actor, tx, now }) {
    const row = await tx.selectFrom("terms").selectAll().where("id", "=", input.termId).executeTakeFirst();
    if (row === undefined)
      throw new Refusal("unknown_term", "This term doesn't exist.", { kind: "not_found" });
    await requireVersion(tx, "the term", row, input.version);
    return changeTerm({ tx, now, by: changedBy(actor) }, row, input);
  },
});

type TermChanges = { readonly [Field in "name" | "firstDay" | "lastDay"]?: string | undefined } & {
  readonly isCurrent?: boolean | undefined;
};

/** Saves the next version of a term. Refuses with `term_name_taken` or `term_too_large`. */
export async function changeTerm(
  { tx, now, by }: Pick<Step<CoursesTables>, "tx" | "now"> & { readonly by: string },
  row: TermsTable,
  input: TermChanges,
): Promise<Term> {
  const name = cleanLine(input.name ?? row.name);
  await requireFreeName(tx, name, row.id);
  const firstDay = input.firstDay ?? row.first_day;
  const lastDay = input.lastDay ?? row.last_day;
  requireDays({ firstDay, lastDay });
  const nameKey = foldKey(name);
  if (nameKey !== row.name_key && (await countCoursesIn(tx, nameKey)) > 0)
    throw new Refusal("term_name_taken", `${name} already has courses.`, {
      kind: "conflict",
      problems: [{ field: "name", message: "Choose a name that no course uses as its term." }],
    });
  if (name !== row.name) {
    if ((await countCoursesIn(tx, row.name_key)) > renamedCoursesMax)
      throw new Refusal(
        "term_too_large",
        `You can't rename a term with more than ${renamedCoursesMax} courses. You can change its dates.`,
      );
    await tx
      .updateTable("courses")
      .set({ term: name, term_key: nameKey })
      .where("term_key", "=", row.name_key)
      .execute();
  }
  const isCurrent = input.isCurrent ?? row.current;
  if (isCurrent) await noneCurrent(tx);
  const changes = {
    name,
    name_key: nameKey,
    first_day: firstDay,
    last_day: lastDay,
    current: isCurrent,
    ...nextVersion(row, by, now),
  } as const;
  await tx.updateTable("terms").set(changes).where("id", "=", row.id).execute();
  return termOf({ ...row, ...changes }, await countCoursesIn(tx, nameKey));
}
