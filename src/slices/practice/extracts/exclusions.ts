/** An extract's id changes with its wording. What an instructor has excluded must not come back because of that. */
import type { Kysely } from "kysely";
import { termKey } from "#engines/guide/usage.ts";
import { practiceRulesOf } from "../rules/rules.ts";
import type { PracticeTables } from "../tables.ts";
import type { NewExtract } from "./make-extracts.ts";

type Worded = Pick<NewExtract, "id" | "kind" | "term_id" | "prompt" | "quote">;

/** Call it before extracts are replaced. It returns a function that gives the ids of new wordings of the excluded ones. */
export async function loadExclusionFinder(
  db: Kysely<PracticeTables>,
  courseId: string,
): Promise<(extracts: readonly Worded[]) => string[]> {
  const { excluded } = await practiceRulesOf(db, courseId);
  if (excluded.size === 0) return () => [];
  const stored = await db
    .selectFrom("practice_extracts")
    .select(["id", "kind", "term_id", "prompt", "quote"])
    .where("course_id", "=", courseId)
    .execute();
  const storedIds = new Set(stored.map(({ id }) => id));
  const dropped = withSubjects(stored).filter(({ id }) => excluded.has(id));
  return (extracts) => {
    const ids = new Set(extracts.map(({ id }) => id));
    const subjects = new Set(dropped.flatMap(({ id, subject }) => (ids.has(id) ? [] : subject)));
    return withSubjects(extracts)
      .filter(({ kind, subject, quote }) => subjects.has(subject) || subjects.has(`${kind}:${quote}`))
      .flatMap(({ id }) => (storedIds.has(id) ? [] : id));
  };
}

/** Adds to each extract a `subject` that says what it asks about: its term, or its sentence if the term has no card. */
function withSubjects(extracts: readonly Worded[]) {
  const cards = extracts.filter(({ kind }) => kind === "card");
  const keys = new Map(cards.map(({ id, prompt }) => [id, termKey(prompt)]));
  return extracts.map((each) => ({
    ...each,
    subject: `${each.kind}:${keys.get(each.term_id) ?? each.quote}`,
  }));
}
