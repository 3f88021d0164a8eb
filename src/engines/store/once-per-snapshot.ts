/** Keeps reads from asking the database the same thing again. */
import type { Time } from "#base/time.ts";
import { type Database, isSnapshot, sharedLoad } from "./port.ts";

type Argument = string | Time | boolean | readonly string[];

/**
 * How many recent calls are kept for each snapshot: enough for a person's courses. A read of a whole school must not keep it all
 * in memory.
 */
const callsMax = 8;
let loaderCount = 0;

const isTime = (value: Argument) =>
  typeof value !== "string" && typeof value !== "boolean" && !Array.isArray(value);

/**
 * Wraps a loader that is asked often, such as the outline of a course or a person's place in it. If the arguments equal
 * those of a recent call on the same snapshot, its result is shared, so don't change it. Unless the loader takes the time,
 * other reads share it too, for as long as no commit touches its rows. Commands always load again.
 */
export function oncePerSnapshot<Arguments extends readonly Argument[], Result>(
  load: (database: Database, ...values: Arguments) => Promise<Result>,
): (database: Database, ...values: Arguments) => Promise<Readonly<Result>> {
  const loader = ++loaderCount;
  const recentCalls = new WeakMap<Database, Map<string, Promise<Result>>>();
  return (database, ...values) => {
    const loadFrom = (handle: Database) => load(handle, ...values);
    if (database[isSnapshot] !== true) return loadFrom(database);
    // A time that is a read's own clock has no value in this key, so such a result is only reused on the same `database` handle.
    const key = loader + JSON.stringify(values);
    const calls = recentCalls.get(database) ?? new Map<string, Promise<Result>>();
    const share = values.some(isTime) ? undefined : database[sharedLoad];
    const result = calls.get(key) ?? share?.(key, loadFrom) ?? loadFrom(database);
    if (calls.size === callsMax && !calls.has(key)) calls.clear();
    recentCalls.set(database, calls.set(key, result));
    return result;
  };
}
