/**
 * What someone has changed in a form. Only that is sent, so that other people's changes to the rest are kept, and only
 * what both have changed differently needs a decision.
 */
type Fields = Readonly<Record<string, unknown>>;

/** The fields of `now` that differ from `begun`. */
export function changedFields<Now extends Fields>(now: Now, begun: object): Partial<Now> {
  return Object.fromEntries(
    Object.entries(now).filter(([name, value]) => !isSame(value, (begun as Fields)[name])),
  ) as Partial<Now>;
}

/** The names of the fields that someone else has changed to something other than `mine`. */
export function contestedFields<Mine extends Fields>(
  mine: Mine,
  begun: object,
  theirs: object,
): (keyof Mine & string)[] {
  const changed = changedFields(theirs as Fields, begun);
  return Object.keys(mine).filter((name) => name in changed && !isSame(changed[name], mine[name]));
}

function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
