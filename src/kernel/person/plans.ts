/** Puts together what a slice's tables and its `person-life.ts` say about people. */
import type { PersonRows, RowErasure } from "../declare/person-life.ts";
import type { Slice } from "../declare/slice.ts";

/** How the rows of one table are exported, merged and erased. */
export type Plan = PersonRows & {
  readonly key: readonly string[];
  /** The columns of unique indexes, so that a merge doesn't create duplicates. Partial ones are up to the slice's `merge`. */
  readonly unique: readonly (readonly string[])[];
  readonly erase: RowErasure | undefined;
  readonly disown: RowErasure | undefined;
};

/** The tables of a slice whose rows name people, each with its plan. */
export function plansOf(slice: Slice): (readonly [string, Plan])[] {
  return Object.entries(slice.tables).flatMap(([table, { person, key, unique = {} }]) => {
    if (person === undefined || !(person.theirs ?? person.authored ?? person.named)) return [];
    const plan = {
      ...person,
      key,
      unique: Object.values(unique).filter((index) => "length" in index),
      erase: slice.person?.erase[table],
      disown: slice.person?.disown[table],
    };
    return [[table, plan] as const];
  });
}
