import { z } from "zod";
import { anyone } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { allProviders } from "./providers.ts";

const SignInOption = z
  .object({
    providerId: z.string(),
    name: z.string(),
    asksPassword: z.boolean().meta({ description: "Whether people type their user name and password here." }),
  })
  .meta({ id: "SignInOption" });

/** Lists the providers that are turned on, for the sign-in page. */
export const listSignInOptions = operation({
  name: "sso.listSignInOptions",
  summary: "Lists the identity providers that people can sign in with.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ items: z.array(SignInOption) }).meta({ id: "SignInOptions" }),
  policy: anyone,
  whileClosed: "open",
  underView: "open",
  examples: [{ summary: "See how to sign in", input: {} }],
  async handle({ db }) {
    const providers = await allProviders(db);
    const items = providers
      .filter(({ isEnabled }) => isEnabled)
      .map(({ id, name, protocol }) => ({ providerId: id, name, asksPassword: protocol === "ldap" }));
    return { items };
  },
});
