/** A line of text in an input: not blank, no line breaks, no hidden characters. */
import { z } from "zod";
import { cleanLine } from "#base/folding.ts";

const visible = /[^\s\p{Default_Ignorable_Code_Point}\u2800]/u;

export function lineField(lengthMax: number, description: string) {
  return (
    z
      .string()
      .min(1, { abort: true })
      .max(lengthMax)
      .regex(/^\P{Cc}*$/u, "Enter a single line, without control characters.")
      // Not a pattern, because it would be in the OpenAPI document, and few languages know this Unicode class.
      .refine((text) => visible.test(text), "Can't be blank.")
      .overwrite(cleanLine)
      .meta({ description })
  );
}
