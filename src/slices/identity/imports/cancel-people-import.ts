import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { cancelRefusals } from "#kernel/imports/importer.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { peopleImporter } from "./importer.ts";
import { PeopleImport } from "./schema.ts";

/** Cancels an import before it is applied. A running import can't be canceled, so that nothing is half done. */
export const cancelPeopleImport = operation({
  name: "identity.cancelPeopleImport",
  summary: "Cancels an import of people that hasn't been applied.",
  kind: "command",
  input: z.strictObject({ importId: idField }),
  output: PeopleImport,
  policy: hasRole("admin"),
  refusals: cancelRefusals,
  handle: (context) => peopleImporter.cancel(context),
});
