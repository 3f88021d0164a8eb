/** What all files of grades share: the choice of their format, and their name. */

import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { courseName } from "#slices/courses/api.ts";

export const csvFormatFields = {
  separator: z.enum(["comma", "semicolon", "tab"]).default("comma").meta({
    description: "Choose `semicolon` for Excel in languages with a decimal comma.",
  }),
  decimal: z.enum(["point", "comma"]).default("point"),
  bom: z
    .boolean()
    .default(true)
    .meta({ description: "Whether to add a byte order mark, so that Excel recognizes UTF-8." }),
};

export const separators = { comma: ",", semicolon: ";", tab: "\t" } as const;
export const decimalSigns = { point: ".", comma: "," } as const;

/** A file that is named after its course, what it has, and the day (UTC) of `at`. */
export async function courseFile(
  database: Database,
  { courseId, contents, at }: { readonly courseId: string; readonly contents: string; readonly at: number },
  text: string,
) {
  const { code, term } = await courseName(database, courseId);
  const name = [code, term, contents, new Date(at).toISOString().slice(0, 10)].join(" ");
  return {
    fileName: `${name.replaceAll(/[^\p{L}\p{N} ._-]/gu, "-")}.csv`,
    mediaType: "text/csv; charset=utf-8",
    text,
  };
}
