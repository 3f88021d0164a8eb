/** What the slice's JSON columns hold, where the API has no schema for it. */
import { z } from "zod";

export const Fields = z.record(z.string(), z.string()).readonly();
export type Fields = z.output<typeof Fields>;

/** What applying a line does. */
export const Plan = z.object({
  /** Null to create the record. */
  id: z.string().nullable(),
  /** The record as it was at the preview. If it has changed by the time the line is applied, the line is skipped. */
  before: Fields.nullable(),
  after: Fields,
  /** What to remember for the next roster. Null if the external id now belongs to another record. */
  synced: Fields.nullable(),
  parents: z.object({ course: z.string(), person: z.string() }).optional(),
});
export type Plan = z.output<typeof Plan>;
