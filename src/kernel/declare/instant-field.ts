/**
 * Times in inputs. They are whole milliseconds UTC. HTTP and the command line also accept ISO 8601
 * (`typed-instants.ts`). Years outside this range are mistakes, usually seconds or microseconds.
 */
import { z } from "zod";

const earliest = Date.UTC(2000, 0, 1);
const latest = Date.UTC(3000, 0, 1);

/** What a day without a time means: its start when something opens, its end for a deadline. */
export type DayMeans = "start" | "end";

const instants = z.registry<{ readonly day: DayMeans }>();

/** A time, such as a due date. `description` says what happens then. */
export function instantField(day: DayMeans, description: string) {
  return z
    .int()
    .min(earliest, "This is before the year 2000. Use milliseconds since 1970, not seconds.")
    .max(latest, "This is after the year 2999. Use milliseconds since 1970.")
    .register(instants, { day })
    .meta({ description: `${description} Milliseconds UTC.` });
}

/** What a day means in this field, or null if it isn't a time. */
export function dayMeaning(schema: z.core.$ZodType): DayMeans | null {
  return instants.get(schema)?.day ?? null;
}

/** The schema inside `optional`, `default` and `nullable`. */
export function unwrapped(schema: z.ZodType): z.ZodType {
  let bare = schema;
  while (["optional", "default", "prefault", "nullable"].includes(bare.type))
    bare = (bare as z.ZodOptional<z.ZodType>).unwrap();
  return bare;
}
