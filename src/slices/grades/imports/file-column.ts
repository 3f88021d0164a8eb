/** A column of an imported file, and what it's taken for. */
import { z } from "zod";

export const fileColumnsMax = 1_000;
export const fileTitleLengthMax = 200;

export const FileColumn = z
  .strictObject({
    title: z.string().max(fileTitleLengthMax).meta({ description: "Its title in the file." }),
    target: z.string().max(64).nullable().meta({
      description: "The id of a gradebook column, `studentId` or `email`. Null if it isn't used.",
    }),
  })
  .meta({ id: "GradeFileColumn" });
export type FileColumn = z.output<typeof FileColumn>;
