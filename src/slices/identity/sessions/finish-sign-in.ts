/**
 * The end of every way to sign in. After the password or an invitation, it opens a session or asks for the account's
 * second step.
 */

import type { Kysely } from "kysely";
import type { Contributors } from "#kernel/contributions/point.ts";
import type { SessionScope } from "#kernel/declare/actor.ts";
import type { Identified, Origin } from "#kernel/declare/operation.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { CoursesTaughtBy } from "../courses-taught.ts";
import { refuseIfProviderRequired } from "../external/required-provider.ts";
import type { RelyingParty } from "../passkeys/relying-party.ts";
import { passwordVersionOf } from "../passwords/set-password.ts";
import type { Person, SecondStep, Session } from "../schema.ts";
import { findSchool } from "../school/school.ts";
import type { Credential } from "../stored-values.ts";
import type { IdentityTables } from "../tables.ts";
import { credentialOf, lockFor } from "../trust/trusted-credentials.ts";
import { isTwoStep, mustTwoStep, type SecondSteps, secondStepsOf } from "../two-step/two-step.ts";
import { insertChallenge, sealChallenge } from "./challenges.ts";
import { openSession, sealDevice, sealSession } from "./sessions.ts";

export type SignInStep = Pick<Step<IdentityTables>, "tx" | "now" | "newId" | "random" | "enqueue"> & {
  readonly origin: Origin;
  readonly slices: Contributors;
  readonly identified: (who: Identified) => void;
};

export interface Proved {
  readonly person: Person;
  readonly scope: SessionScope;
  /** How they proved it: with the current password, or with this external identity. */
  readonly by: "password" | "invitation" | Credential;
  /** The device of an earlier sign-in to this account. */
  readonly deviceId: string | null;
  readonly party: RelyingParty | null;
}

/** What we store of the answer. Tokens are created after that. */
export type Finished =
  | { readonly session: Session; readonly person: Person; readonly secondStep: null }
  | { readonly session: null; readonly person: null; readonly secondStep: SecondStep };

/** Opens a session, or asks for the second step first. */
export async function finishSignIn(
  context: SignInStep,
  proved: Proved,
  coursesTaughtBy: CoursesTaughtBy,
): Promise<Finished> {
  const { person, scope, deviceId } = proved;
  const version = await passwordVersionOf(context.tx, person.id);
  const by = typeof proved.by === "string" ? proved.by : "external";
  if (by !== "external") await refuseIfProviderRequired(context, person);
  const credential = typeof proved.by === "string" ? credentialOf.password(version) : proved.by;
  const lock = await lockFor(context.tx, person.id, credential);
  const steps = await secondStepsOf(context.tx, person.id);
  const mustEnroll = !isTwoStep(steps) && (await mustHave(context.tx, person, coursesTaughtBy));
  if (isTwoStep(steps) || mustEnroll) {
    context.identified({ personId: person.id, isSignedIn: false });
    return {
      session: null,
      person: null,
      secondStep: await askSecondStep(context, { ...proved, version, lock }, steps, mustEnroll),
    };
  }
  return {
    session: await openSession(context, person.id, scope, { by, deviceId, lock }),
    person,
    secondStep: null,
  };
}

/** Whether the school requires a second step from this person. */
export async function mustHave(
  db: Kysely<IdentityTables>,
  person: Pick<Person, "id" | "roles">,
  coursesTaughtBy: CoursesTaughtBy,
): Promise<boolean> {
  const requirement = (await findSchool(db))?.two_step_required_for ?? "nobody";
  if (requirement === "nobody") return false;
  const taught = requirement === "teachers" ? await coursesTaughtBy(db, person.id) : [];
  return mustTwoStep(requirement, { roles: person.roles, teaches: taught.length > 0 });
}

async function askSecondStep(
  context: SignInStep,
  {
    person,
    scope,
    deviceId,
    party,
    version,
    lock,
  }: Proved & { version: number; lock: readonly Credential[] | undefined },
  steps: SecondSteps,
  mustEnroll: boolean,
): Promise<SecondStep> {
  const challenge = await insertChallenge(context, {
    purpose: "second_step",
    person_id: person.id,
    scope,
    password_version: version,
    untrusted_credential: lock ?? null,
    device_id: deviceId,
  });
  const hasPasskey = party !== null && steps.credentialIds.length > 0;
  return {
    challengeId: challenge.id,
    expiresAt: challenge.expires_at,
    methods: [
      ...(steps.totp === null ? [] : (["totp"] as const)),
      ...(hasPasskey ? (["passkey"] as const) : []),
      ...(steps.recoveryCodesLeft === 0 ? [] : (["recovery_code"] as const)),
    ],
    mustEnroll,
    passkey: hasPasskey
      ? { nonce: challenge.nonce, rpId: party.rpId, credentialIds: [...steps.credentialIds] }
      : null,
  };
}

interface Mint {
  readonly output: {
    readonly session: Session | null;
    readonly person: { readonly id: string } | null;
    readonly secondStep: SecondStep | null;
  };
  readonly services: Pick<Services, "tokens">;
}

/** How operations that sign someone in create their tokens. */
export const signInSecrets = {
  token: async ({ output: { session }, services }: Mint) =>
    session === null ? "" : sealSession(services.tokens, session),
  deviceToken: async ({ output: { session, person }, services }: Mint) =>
    session === null || person === null ? "" : sealDevice(services.tokens, session, person.id),
  challengeToken: ({ output, services }: Mint) => sealChallenge(services.tokens, output.secondStep),
};
