import { z } from "zod";
import type { PrepareContext } from "#kernel/declare/operation.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import type { Read } from "#kernel/person/person-rows.ts";
import { erasePrivateRows, findPrivateRows, privateRowsPerStep } from "#kernel/person/private-rows.ts";
import { type IdentityTables, operation } from "../tables.ts";

/** One step of `eraseAllPrivateData`. */
export const erasePrivateData = operation({
  name: "identity.erasePrivateData",
  summary: "Erases some of a person's private data. Only for Lyceum itself.",
  kind: "command",
  input: z.strictObject({
    personId: z.string(),
    table: z.string(),
    keys: z.array(z.array(z.string())).max(privateRowsPerStep),
  }),
  output: z.object({}),
  policy: systemOnly,
  async handle(context) {
    // No audit entry, because the number of entries would reveal how much private data there was.
    context.skipAudit();
    await erasePrivateRows(context as never, context.slices, context.input);
    return {};
  },
});

/** Erases the conversations that only their owner may read. */
export async function eraseAllPrivateData(
  { read, services }: Pick<PrepareContext<IdentityTables, unknown>, "read" | "services">,
  personId: string,
): Promise<void> {
  for await (const rows of findPrivateRows(read as Read, services.slices, personId))
    await services.command(erasePrivateData, rows);
}
