import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { roleField } from "#slices/identity/api.ts";
import { managesProviders, requireProvider } from "../providers/providers.ts";
import { providerIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { decisionFor, vouchedFor } from "./attempts.ts";
import { followsRoles, lacksGroups, refusalReasons, rolesOf } from "./decision.ts";

const TestedSignIn = z
  .object({
    subject: z.string(),
    name: z.string().nullable(),
    email: z.string().nullable(),
    claims: z.array(z.object({ name: z.string(), values: z.array(z.string()) }).meta({ id: "Claim" })),
    outcome: z.enum(["sign_in", "link", "prove", "create", ...refusalReasons]).meta({
      id: "SignInOutcome",
      description: "What a real sign-in would do, or why it would be refused.",
    }),
    accountName: z.string().nullable().meta({ description: "The existing account, if there is one." }),
    roles: z.array(roleField).meta({ description: "The roles that the person would have." }),
    lacksGroups: z.boolean().meta({ description: "The claim that the role rules need didn't arrive." }),
  })
  .meta({ id: "TestedSignIn" });

/** Applies the current rules to the claims of your last test, so a change of the rules needs no new one. */
export const getTestResult = operation({
  name: "sso.getTestResult",
  summary:
    "Returns the claims from your last test of an identity provider, and what a real sign-in would do.",
  kind: "read",
  input: z.strictObject({ providerId: providerIdField }),
  output: z
    .object({
      signIn: TestedSignIn.nullable().meta({
        description: "Null without a successful test in the last hour.",
      }),
      failure: serverText.nullable().meta({ description: "Why the test failed." }),
    })
    .meta({ id: "ProviderTestResult" }),
  policy: managesProviders,
  underView: "closed",
  async handle({ input, actor, db, now }) {
    const provider = await requireProvider(db, input.providerId);
    const attempt = await db
      .selectFrom("sign_in_attempts")
      .selectAll()
      .where("person_id", "=", personOf(actor).personId)
      .where("provider_id", "=", provider.id)
      .where("purpose", "=", "test")
      .where("expires_at", ">", exactTime(now))
      .executeTakeFirst();
    if (attempt?.profile == null) return { signIn: null, failure: attempt?.failure_detail ?? null };
    const { subject, name, email, claims } = vouchedFor({ attempt, provider }).profile;
    const decision = await decisionFor(db, { attempt, provider });
    const account = "person" in decision ? decision.person : null;
    const roles =
      account === null || followsRoles(provider.rules, claims)
        ? rolesOf(provider.rules, claims)
        : account.roles;
    const signIn = {
      subject,
      name,
      email,
      claims: claims.map((claim) => ({ name: claim.name, values: [...claim.values] })),
      outcome: decision.outcome === "refuse" ? decision.reason : decision.outcome,
      accountName: account?.name ?? null,
      roles,
      lacksGroups: lacksGroups(provider.rules, claims),
    };
    return { signIn, failure: null };
  },
});
