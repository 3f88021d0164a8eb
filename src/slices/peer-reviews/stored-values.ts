/** What the slice's JSON columns hold, where the API has no schema for it. */
import { z } from "zod";
import { Annotation } from "#slices/assignments/api.ts";

export const Note = Annotation.omit({ author: true });
export type Note = z.output<typeof Note>;

/** The score for each rubric criterion, in hundredths of a point, by the criterion's id. */
export const Scores = z.record(z.string(), z.number());
export type Scores = z.output<typeof Scores>;
