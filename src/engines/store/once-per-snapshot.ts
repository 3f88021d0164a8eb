/** Keeps a read from asking the database the same thing again. */
import { type Database, isSnapshot } from "./port.ts";

type Argument = string | number | boolean | readonly string[];

/**
 * Wraps a loader that several slices ask during one read, such as the outline of a course. If the arguments equal those
 * of the last call on the same snapshot, its result is shared, so don't change it. Commands always load again.
 */
export function oncePerSnapshot<Arguments extends readonly Argument[], Result>(
  load: (database: Database, ...values: Arguments) => Promise<Result>,
): (database: Database, ...values: Arguments) => Promise<Readonly<Result>> {
  // Only the last, so that a read of a whole school doesn't keep it all in memory.
  const lastCalls = new WeakMap<Database, { readonly key: string; readonly result: Promise<Result> }>();
  return (database, ...values) => {
    if (database[isSnapshot] !== true) return load(database, ...values);
    const key = JSON.stringify(values);
    const last = lastCalls.get(database);
    if (last?.key === key) return last.result;
    const result = load(database, ...values);
    lastCalls.set(database, { key, result });
    return result;
  };
}
