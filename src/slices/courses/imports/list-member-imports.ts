import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { managesCourse } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { memberImporter } from "./importer.ts";
import { MemberImport } from "./schema.ts";

/** Lists a course's recent imports of members, newest first. */
export const listMemberImports = operation({
  name: "courses.listRosterImports",
  summary: "Lists imports of course members, newest first.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(MemberImport),
  policy: managesCourse,
  handle: (context) => memberImporter.list(context, context.input.courseId),
});
