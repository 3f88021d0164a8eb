import { z } from "zod";
import { providerRemoved } from "../events.ts";
import { providerIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { managesProviders, requireProvider } from "./providers.ts";

/** People's links stay, because they are bound to the issuer. They work again if it's added again. */
export const removeProvider = operation({
  name: "sso.removeProvider",
  summary: "Removes an identity provider. Accounts and open sessions stay.",
  kind: "command",
  input: z.strictObject({ providerId: providerIdField }),
  output: z.object({}),
  policy: managesProviders,
  async handle({ input: { providerId }, tx, emit }) {
    await requireProvider(tx, providerId);
    await tx.deleteFrom("identity_providers").where("id", "=", providerId).execute();
    emit(providerRemoved, { providerId });
    return {};
  },
});
