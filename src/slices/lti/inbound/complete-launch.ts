/** The last step of a launch from a platform: the browser that began it shows its key, and is signed in. */

import { timingSafeEqual } from "node:crypto";
import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import type { Actor, SessionScope } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { PrepareContext } from "#kernel/declare/operation.ts";
import { anyone, isPerson } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import {
  archivedSince,
  coursesTaughtBy,
  idField,
  isLiveCourse,
  joinCourseAs,
  lowerRole,
} from "#slices/courses/api.ts";
import {
  addExternalPerson,
  credentialFields,
  externalRefusals,
  linkExternal,
  linkRefusals,
  nameField,
  type Person,
  personByEmail,
  personOfExternal,
  prepareExternalSignIn,
  providerRequiredOf,
  recentSignInRefusals,
  requiredProviderRefusals,
  requireRecentSignIn,
  SignedIn,
  signedInThemselves,
  signInExternal,
  signInSecrets,
  withdrawExternalRoles,
} from "#slices/identity/api.ts";
import { updateLaunch } from "../launches/launches.ts";
import { claim } from "../protocol/claims.ts";
import { launchMs } from "../schema.ts";
import { type LtiTables, operation } from "../tables.ts";
import { type Incoming, loadIncoming } from "./launch-message.ts";
import { browserKeyFor } from "./login.ts";
import { followGrades } from "./passbacks.ts";

const proofFields = {
  launchId: idField("the launch"),
  browserKey: z.string().max(100).meta({ description: "What the browser stored when the launch began." }),
};
type Proof = z.output<z.ZodObject<typeof proofFields>>;

const refusals = {
  ...linkRefusals,
  launch_expired: "unauthenticated",
  enrollment_ended: "failed_precondition",
  course_full: "failed_precondition",
} as const;

const expired = () =>
  new Refusal("launch_expired", "This link has expired. Open it again from your course.", {
    kind: "unauthenticated",
  });

async function requireWaiting(db: Kysely<LtiTables>, launchId: string, now: number): Promise<Incoming> {
  const incoming = await loadIncoming(db, launchId);
  if (incoming?.launch.state !== "verified" || incoming.launch.created_at + launchMs <= now) throw expired();
  return incoming;
}

async function requireSameBrowser({
  input,
  read,
  services,
  now,
}: PrepareContext<LtiTables, Proof>): Promise<void> {
  const { message } = await read((db) => requireWaiting(db, input.launchId, now));
  const [given, expected] = [
    Buffer.from(input.browserKey),
    Buffer.from(browserKeyFor(services.tokens, message.nonce)),
  ];
  if (given.length !== expected.length || !timingSafeEqual(given, expected)) throw expired();
}

const schoolRolesFor = ({ role }: Incoming) => [role === "instructor" ? "instructor" : "student"] as const;

/**
 * The source of a role is the platform's course, not the whole platform, because someone who teaches one course can be a student
 * in another.
 */
const roleSourceOf = ({ platform, message }: Incoming) => `${platform.id} ${message[claim.context].id}`;

/**
 * Refuses unless the launch is for the signed-in person. Otherwise someone could leave the page open on a shared computer, and
 * wait for the next person to sign in.
 */
function requireSignedInAs(actor: Actor, person: Person | null): Person {
  if (person !== null && isPerson(actor, person.id)) return person;
  throw new Refusal("other_account", "This launch is for another account. Sign in to that one.", {
    kind: "forbidden",
  });
}

type LaunchStep = Step<LtiTables> & { readonly slices: Contributors };

/** An email address never gives access to an account that exists, because people can choose theirs on many platforms. */
async function addAccount(step: LaunchStep, incoming: Incoming): Promise<Person> {
  const { launch, platform, message, identity } = incoming;
  if (launch.email !== null && (await personByEmail(step.tx, launch.email)) !== null)
    throw new Refusal(
      "link_required",
      `You already have an account here. Sign in once to link it to ${platform.name}.`,
    );
  // The domain .invalid is reserved for addresses that don't exist (RFC 2606).
  const email = (platform.trusts_email ? launch.email : null) ?? `${launch.id}@lti.invalid`;
  const provider = await providerRequiredOf(step, { email, roles: [] });
  if (provider !== null)
    throw new Refusal(
      "link_required",
      `Sign in with ${provider} first, then link your account to ${platform.name}.`,
    );
  const fullName = message.name || [message.given_name, message.family_name].filter(Boolean).join(" ");
  const added = await addExternalPerson(step, {
    name: nameField.safeParse(fullName).data ?? `${platform.name} user`,
    email,
    roles: schoolRolesFor(incoming),
    roleSource: roleSourceOf(incoming),
  });
  const person = present(added, "no one has this address");
  await linkExternal(step, identity, { personId: person.id, label: platform.name, causes: [] });
  return person;
}

async function takesPeople(db: Kysely<LtiTables>, courseId: string): Promise<boolean> {
  return (await isLiveCourse(db, courseId)) && (await archivedSince(db, [courseId])).size === 0;
}

/** Follows a demotion, enrolls the person if the course is connected, and gives them the launch. */
async function open(step: LaunchStep, incoming: Incoming, person: Person): Promise<void> {
  const personId = person.id;
  const { launch, connection, role } = incoming;
  const courseId = connection?.course_id ?? null;
  await withdrawExternalRoles(step, person, schoolRolesFor(incoming), roleSourceOf(incoming));
  if (courseId !== null)
    await lowerRole(step, { courseId, personId, role: role ?? "student", origin: "lti" });
  if (courseId !== null && role !== null && (await takesPeople(step.tx, courseId))) {
    await joinCourseAs(step, { courseId, personId, role, origin: "lti" });
    if (role === "student") await followGrades(step, incoming, personId);
  }
  await updateLaunch(step.tx, launch.id, { state: "opened", person_id: personId, course_id: courseId });
}

/** A platform can't give anyone the rights of an admin, even if they become one later. */
function scopeFor(person: Person, { isTeaching }: Incoming): SessionScope {
  if (!person.roles.includes("admin")) return "launch";
  return isTeaching ? "faculty" : "student";
}

export const completeLaunch = operation({
  name: "lti.completeLaunch",
  summary: "Signs you in after a launch from another LMS. Creates your account the first time.",
  kind: "command",
  input: z.strictObject({ ...proofFields, deviceToken: credentialFields.deviceToken }),
  output: SignedIn,
  policy: anyone,
  refusals: {
    ...refusals,
    ...externalRefusals,
    ...requiredProviderRefusals,
    link_required: "failed_precondition",
  },
  async prepare(context) {
    await requireSameBrowser(context);
    return prepareExternalSignIn(context, context.input.deviceToken);
  },
  async handle(context) {
    const { input, tx, now, facts } = context;
    const incoming = await requireWaiting(tx, input.launchId, now);
    const { identity } = incoming;
    const person = (await personOfExternal(tx, identity)) ?? (await addAccount(context, incoming));
    await open(context, incoming, person);
    return signInExternal(context, { identity, scope: scopeFor(person, incoming), facts }, coursesTaughtBy);
  },
  secrets: signInSecrets,
});

/** For people whom a launch can't sign in, because their school requires its provider. It opens no session. */
export const continueLaunch = operation({
  name: "lti.continueLaunch",
  summary: "Opens a launch from another LMS in the session that you already have.",
  kind: "command",
  input: z.strictObject(proofFields),
  output: z.object({}),
  policy: signedInThemselves,
  refusals: { ...refusals, other_account: "forbidden" },
  prepare: requireSameBrowser,
  async handle(context) {
    const { input, actor, tx, now } = context;
    const incoming = await requireWaiting(tx, input.launchId, now);
    await open(context, incoming, requireSignedInAs(actor, await personOfExternal(tx, incoming.identity)));
    return {};
  },
});

/** Needs proof of both accounts: the launch proves the one on the platform, and a recent sign-in proves the one in Lyceum. */
export const linkPlatformAccount = operation({
  name: "lti.linkPlatformAccount",
  summary: "Links your account to the one in the other LMS that you've just come from.",
  kind: "command",
  input: z.strictObject(proofFields),
  output: z.object({}),
  policy: signedInThemselves,
  refusals: { ...refusals, ...recentSignInRefusals, other_account: "forbidden" },
  prepare: requireSameBrowser,
  async handle(context) {
    const { input, actor, tx, now } = context;
    const incoming = await requireWaiting(tx, input.launchId, now);
    await requireRecentSignIn(tx, actor, now);
    const person = requireSignedInAs(actor, await personByEmail(tx, incoming.launch.email ?? ""));
    await linkExternal(context, incoming.identity, {
      personId: person.id,
      label: incoming.platform.name,
      causes: [actor],
    });
    await open(context, incoming, person);
    return {};
  },
});
