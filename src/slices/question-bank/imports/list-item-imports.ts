import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { editsBank } from "../policy.ts";
import { operation } from "../tables.ts";
import { itemImporter } from "./importer.ts";
import { ItemImport } from "./schema.ts";

/** Imports are kept for 30 days. */
export const listItemImports = operation({
  name: "question-bank.listItemImports",
  summary: "Lists the imports into a course's question bank, newest first.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(ItemImport),
  policy: editsBank,
  handle: (context) => itemImporter.list(context, context.input.courseId),
});
