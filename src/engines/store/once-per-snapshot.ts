/** Keeps a read from asking the database the same thing again. */
import type { Time } from "#base/time.ts";
import { type Database, isSnapshot } from "./port.ts";

type Argument = string | Time | boolean | readonly string[];

/** Enough for a person's courses. A read of a whole school must not keep it all in memory. */
const callsMax = 8;

/**
 * Wraps a loader that several slices ask during one read, such as the outline of a course. If the arguments equal those
 * of a recent call on the same snapshot, its result is shared, so don't change it. Commands always load again.
 */
export function oncePerSnapshot<Arguments extends readonly Argument[], Result>(
  load: (database: Database, ...values: Arguments) => Promise<Result>,
): (database: Database, ...values: Arguments) => Promise<Readonly<Result>> {
  const recentCalls = new WeakMap<Database, Map<string, Promise<Result>>>();
  return (database, ...values) => {
    if (database[isSnapshot] !== true) return load(database, ...values);
    // A read's clock becomes `{}`. If its answer can be kept, it has `database` to itself.
    const key = JSON.stringify(values);
    const calls = recentCalls.get(database) ?? new Map<string, Promise<Result>>();
    const result = calls.get(key) ?? load(database, ...values);
    if (calls.size === callsMax && !calls.has(key)) calls.clear();
    recentCalls.set(database, calls.set(key, result));
    return result;
  };
}
