/** What the slice's JSON columns hold, where the API has no schema for it. */
import { z } from "zod";
import { Annotation } from "#slices/assignments/api.ts";

export const Note = Annotation.omit({ author: true });
export type Note = z.output<typeof Note>;

/** Hundredths by the id of the criterion. */
export const Scores = z.record(z.string(), z.number());
export type Scores = z.output<typeof Scores>;
