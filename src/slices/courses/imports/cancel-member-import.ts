import { z } from "zod";
import { cancelRefusals } from "#kernel/imports/importer.ts";
import { managesCourseOfImport } from "../members/member-policy.ts";
import { operation } from "../tables.ts";
import { memberImporter } from "./importer.ts";
import { MemberImport, memberImportIdField } from "./schema.ts";

/** Cancels an import before it is applied. A running import can't be canceled, so that nothing is half done. */
export const cancelMemberImport = operation({
  name: "courses.cancelRoster",
  summary: "Cancels an import of course members that hasn't been applied.",
  kind: "command",
  input: z.strictObject({ importId: memberImportIdField }),
  output: MemberImport,
  policy: managesCourseOfImport,
  refusals: cancelRefusals,
  handle: (context) => memberImporter.cancel(context),
});
