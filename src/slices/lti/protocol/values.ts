/** Times, numbers and missing values, in the ways that other systems write them. */
import { z } from "zod";

const timeLengthMax = 100;

/** A time in any form of ISO 8601 that has an offset, in milliseconds UTC. Otherwise null. */
export function instantOf(text: string | null | undefined): number | null {
  if (!text || text.length > timeLengthMax) return null;
  try {
    return Temporal.Instant.from(text).epochMilliseconds;
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

export const timeAdvice = "Use ISO 8601 with an offset, such as 2026-04-16T18:54:36Z.";

/** A time for `instantOf`. Tools send an empty text or null for none. */
export const sentInstant = z
  .string()
  .refine((text) => text === "" || instantOf(text) !== null, timeAdvice)
  .nullish();

/** Tools send decimals from their database in quotes. */
export const sentNumber = (schema: z.ZodNumber) =>
  z.preprocess(
    (value) => (typeof value === "string" && /^\d+(\.\d+)?$/.test(value) ? Number(value) : value),
    schema,
  );

/** Something optional. Some send an empty text or object for none, and PHP writes an empty object as an empty list. */
export const orBlank = <Schema extends z.ZodType>(schema: Schema) =>
  z
    .preprocess(
      (value) => (['""', "[]", "{}"].includes(JSON.stringify(value)) ? null : value),
      schema.nullable(),
    )
    .optional();
