import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { peopleImporter } from "./importer.ts";
import { PeopleImport } from "./schema.ts";

/** Lists recent imports, newest first. */
export const listPeopleImports = operation({
  name: "identity.listPeopleImports",
  summary: "Lists imports of people, newest first.",
  kind: "read",
  input: z.strictObject(pageFields),
  output: pageOf(PeopleImport),
  policy: hasRole("admin"),
  handle: (context) => peopleImporter.list(context, null),
});
