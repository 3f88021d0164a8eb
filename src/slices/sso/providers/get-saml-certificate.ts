import { z } from "zod";
import { denyNotFound, refusalOfDecision, systemOnly } from "#kernel/declare/policy.ts";
import { providerIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { findProvider } from "./providers.ts";

/** Our certificate in PEM, for the metadata that the provider reads. */
export const getSamlCertificate = operation({
  name: "sso.getSamlCertificate",
  summary: "Returns our certificate for a SAML provider. Only for Lyceum itself.",
  kind: "read",
  input: z.strictObject({ providerId: providerIdField }),
  output: z.object({ certificate: z.string() }),
  policy: systemOnly,
  async handle({ input, db }) {
    const certificate = (await findProvider(db, input.providerId))?.certificate ?? null;
    if (certificate === null) throw refusalOfDecision(denyNotFound("SAML provider"));
    return { certificate };
  },
});
