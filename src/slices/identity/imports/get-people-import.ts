import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { peopleImporter } from "./importer.ts";
import { PeopleImport } from "./schema.ts";

export const getPeopleImport = operation({
  name: "identity.getPeopleImport",
  summary:
    "Returns the progress of an import of people, and how many accounts it adds, changes and deactivates.",
  kind: "read",
  input: z.strictObject({ importId: idField }),
  output: PeopleImport,
  policy: hasRole("admin"),
  handle: ({ db, actor, input }) => peopleImporter.show(db, actor, input.importId),
});
