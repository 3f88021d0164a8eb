/** The three reasons to visit a provider: to sign in, to link an account, and to test the settings. */

import { z } from "zod";
import { foldText } from "#base/folding.ts";
import { bindAs } from "#engines/sign-in/ldap.ts";
import { asProviderFailure, type Profile } from "#engines/sign-in/port.ts";
import { invalidField, Refusal, Unavailable } from "#kernel/declare/errors.ts";
import type { PrepareContext } from "#kernel/declare/operation.ts";
import { anyone, type Policy, personOf } from "#kernel/declare/policy.ts";
import {
  beginExternalAttempt,
  credentialFields,
  recentSignInRefusals,
  requireRecentSignIn,
  signedInThemselves,
} from "#slices/identity/api.ts";
import { findProvider, managesProviders, type StoredProvider, withSigner } from "../providers/providers.ts";
import { providerIdField } from "../schema.ts";
import { operation, type SignInAttemptsTable, type SsoTables } from "../tables.ts";
import { keepAnswer } from "./answers.ts";
import { attemptMs, attemptRefusals, openAttempt, providerFailed, sealFor } from "./attempts.ts";
import { directoryOf, signInUrl } from "./protocols.ts";

const stateBytes = 24;

const Input = z.strictObject({
  providerId: providerIdField,
  username: z.string().trim().min(1).max(254).optional().meta({ description: "For LDAP." }),
  password: credentialFields.password.optional().meta({ description: "For LDAP." }),
  deviceToken: credentialFields.deviceToken,
});
type Context = PrepareContext<SsoTables, z.output<typeof Input>>;

const BegunAttempt = z
  .object({
    state: z.string(),
    url: z.string().nullable().meta({ description: "Where to send the browser. Null for LDAP." }),
    attemptToken: z.string().meta({ description: "Keep this in the browser until it's back." }),
    resultToken: z
      .string()
      .nullable()
      .meta({ description: "Only for LDAP, where the browser doesn't leave." }),
  })
  .meta({ id: "BegunAttempt" });

export const beginSignIn = beginning("sign_in", {
  name: "sso.beginSignIn",
  summary: "Starts to sign in with an identity provider. Continue with finishSignIn.",
  policy: anyone,
});

export const beginLink = beginning("link", {
  name: "sso.beginLink",
  summary:
    "Starts to link your account at an identity provider, soon after you sign in. Continue with linkAccount.",
  policy: signedInThemselves,
});

export const beginTest = beginning("test", {
  name: "sso.beginTest",
  summary: "Starts a test of an identity provider, which lets no one in. Continue with getTestResult.",
  policy: managesProviders,
});

function beginning<const Name extends string>(
  purpose: SignInAttemptsTable["purpose"],
  spec: { readonly name: Name; readonly summary: string; readonly policy: Policy<unknown> },
) {
  // Refusals of the kind `unauthenticated` aren't stored, which suits strangers. But for someone who is signed in, that kind
  // would mean that their session has ended.
  const kind = purpose === "sign_in" ? "unauthenticated" : "forbidden";
  return operation({
    ...spec,
    kind: "command",
    input: Input,
    output: BegunAttempt,
    refusals: {
      ...attemptRefusals,
      ...(purpose === "link" && recentSignInRefusals),
      provider_off: kind,
      wrong_credentials: kind,
      rate_limited: "rate_limited",
    },
    async prepare(context) {
      const { input, actor, read, now, random, services } = context;
      if (purpose === "link") await read((db) => requireRecentSignIn(db, actor, now));
      const provider = await read((db) => findProvider(db, input.providerId));
      if (provider?.issuer == null || !(provider.isEnabled || purpose === "test"))
        throw new Refusal("provider_off", "This way to sign in isn't available.", { kind });
      const begun = { state: Buffer.from(random(stateBytes)).toString("hex"), issuer: provider.issuer };
      try {
        if (provider.protocol !== "ldap")
          return { ...begun, url: await signInUrl(services, provider, begun.state), answer: null };
        const profile = await askDirectory(context, provider, begun.issuer);
        if (profile === null)
          throw new Refusal("wrong_credentials", "Wrong user name or password.", { kind });
        return { ...begun, url: null, answer: { profile: withSigner(provider, profile) } };
      } catch (error) {
        if (error instanceof Refusal || error instanceof Unavailable) throw error;
        const failure = asProviderFailure(error);
        if (purpose === "test") return { ...begun, url: null, answer: { failure } };
        throw providerFailed(provider, provider.protocol === "ldap" ? "unreachable" : failure.kind);
      }
    },
    async handle(context) {
      const { input, actor, tx, now, facts, skipAudit } = context;
      const { state, issuer, url, answer } = facts;
      const personId = purpose === "sign_in" ? null : personOf(actor).personId;
      // Nothing has happened yet. Finishing is recorded.
      if (personId === null) skipAudit();
      else await tx.deleteFrom("sign_in_attempts").where("person_id", "=", personId).execute();
      await tx
        .insertInto("sign_in_attempts")
        .values({
          id: state,
          provider_id: input.providerId,
          issuer,
          purpose,
          person_id: personId,
          expires_at: now + attemptMs[purpose],
        })
        .execute();
      if (answer !== null) await keepAnswer(context, await openAttempt(tx, state, now), answer);
      return { state, url };
    },
    secrets: {
      attemptToken: sealFor("attempt"),
      resultToken: async (mint) => (mint.output.url === null ? sealFor("result")(mint) : null),
    },
  });
}

async function askDirectory(
  context: Context,
  provider: StoredProvider,
  issuer: string,
): Promise<Profile | null> {
  const { username, password, deviceToken } = context.input;
  if (username === undefined) throw invalidField("username", "Enter your user name.");
  if (password === undefined) throw invalidField("password", "Enter your password.");
  let succeeded = () => {};
  const profile = await bindAs(
    directoryOf(context.services, provider),
    { username, password },
    async (subject) => {
      // Unknown names are counted too, so that the limit doesn't reveal which exist.
      const identity = {
        protocol: "ldap",
        issuer,
        subject: subject ?? `unknown ${foldText(username)}`,
      } as const;
      succeeded = await beginExternalAttempt(context, identity, deviceToken);
    },
  );
  if (profile !== null) succeeded();
  return profile;
}
