import { z } from "zod";
import { managesCourseOfImport } from "../members/member-policy.ts";
import { operation } from "../tables.ts";
import { memberImporter } from "./importer.ts";
import { MemberImport, memberImportIdField } from "./schema.ts";

export const getMemberImport = operation({
  name: "courses.getRosterImport",
  summary:
    "Returns the progress of an import of course members, and how many people it adds, changes and removes.",
  kind: "read",
  input: z.strictObject({ importId: memberImportIdField }),
  output: MemberImport,
  policy: managesCourseOfImport,
  handle: ({ db, actor, input }) => memberImporter.show(db, actor, input.importId),
});
