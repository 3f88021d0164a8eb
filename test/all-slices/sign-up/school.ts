/** A school with real sign-in and one course, and the steps of a student who only has its join code. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import type { Kysely } from "kysely";
import { slices } from "#app/slices.ts";
import { ManualClock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import { systemRandom } from "#base/random.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { TestEngine } from "#engines/store/testing/each-engine.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { codeOf, openTestKernel } from "#kernel/testing.ts";
import type { CoursesTables } from "#slices/courses/tables.ts";
import { createAuthenticator, type Person } from "#slices/identity/api.ts";
import { type BuiltPerson, buildSchool } from "#slices/identity/fixtures.ts";
import { Authenticator, publicUrl } from "#slices/identity/passkeys/test-authenticator.ts";
import type { IdentityTables } from "#slices/identity/tables.ts";
import type { LtiTables } from "#slices/lti/tables.ts";
import type { SsoTables } from "#slices/sso/tables.ts";

export const password = "nine loud herons";
/** The password that is set with a reset link. */
export const chosen = "four calm badgers";

export interface Asked {
  readonly requestId: string;
  readonly username: string;
}

export interface Begun {
  readonly challengeId: string;
  readonly nonce: string;
  readonly userHandle: string;
}

export type School = Awaited<ReturnType<typeof openSchool>>;

export async function openSchool(t: TestContext, engine: TestEngine) {
  const clock = new ManualClock();
  const store = await engine.open(t, { clock, migrations: migrationsOf(slices) });
  const kernel = await openTestKernel({
    slices,
    store,
    clock,
    publicUrl,
    authenticator: createAuthenticator,
  });
  t.after(() => kernel.close());
  const { must, call } = kernel;
  const people = await buildSchool(kernel);
  const teacher = people.instructor.token;
  const createCourse = ({ token }: BuiltPerson, code: string) =>
    must<{ courseId: string; joinCode: string }>(token, "courses.createCourse", {
      code,
      term: "Spring",
      title: "The sky",
    });
  const { courseId, joinCode } = await createCourse(people.instructor, "SKY");

  const ask = (name: string, more: JsonObject = {}) =>
    must<Asked>(null, "courses.askToJoin", { joinCode, name, password, ...more });
  const admit = (...asked: Asked[]) =>
    must<{ admitted: number }>(teacher, "courses.admitStudents", {
      courseId,
      requestIds: asked.map(({ requestId }) => requestId),
    });
  const signIn = (email: string, typed = password) =>
    must<{ token: string; person: Person; secondStep: JsonObject | null }>(null, "identity.signIn", {
      email,
      password: typed,
    });

  return {
    ...kernel,
    ...people,
    ...{ teacher, courseId, joinCode, createCourse, ask, admit, signIn },
    /** `done`, or the code of the refusal. */
    outcome: async (...calling: Parameters<typeof call>) => codeOf(await call(...calling)),
    stateOf: async ({ requestId }: Asked) =>
      (await must<JsonObject>(null, "courses.getJoinRequest", { requestId })).state,
    waiting: async () =>
      (await must<{ items: JsonObject[] }>(teacher, "courses.listJoinRequests", { courseId })).items,
    /** For states that no operation reaches in a test's time. */
    inStore: async <Result>(
      work: (db: Kysely<CoursesTables & IdentityTables & LtiTables & SsoTables>) => Promise<Result>,
    ) => (await store.write(({ database }) => work(tablesOf(database)))).value,
    inStep: stepsOf<never>({ store, clock, random: systemRandom }).write,
    /** Asks, is admitted and signs in. */
    async join(name: string, more: JsonObject = {}) {
      const asked = await ask(name, more);
      await admit(asked);
      const { token, person } = await signIn(asked.username);
      return { ...asked, token, personId: person.id };
    },
    /** The instructor creates a link. Returns the input for `resetPassword`. */
    async createLink(personId: string) {
      const input = { courseId, personId };
      const { resetLink } = await must<{ resetLink: string }>(teacher, "courses.createStudentReset", input);
      return { resetToken: resetLink, password: chosen };
    },
    async askWithPasskey(name: string, phone = new Authenticator()) {
      const { challengeId, nonce, userHandle } = await must<Begun>(null, "courses.beginJoinPasskey", {
        joinCode,
        name,
      });
      const input = { joinCode, name, passkey: { challengeId, made: phone.make(nonce, userHandle) } };
      return { ...(await must<Asked>(null, "courses.askToJoin", input)), phone, input };
    },
    async signInWith(phone: Authenticator) {
      const { challengeToken, passkey } = await must<{ challengeToken: string; passkey: Begun }>(
        null,
        "identity.beginPasskeySignIn",
        {},
      );
      return must<{ token: string; person: Person }>(null, "identity.completeSignIn", {
        challengeToken,
        passkey: phone.answer(passkey),
      });
    },
    /** The link in the latest email to this address. */
    async linkTo(address: string) {
      await kernel.kernel.settle();
      const link = /https:\S+#\S+/.exec(
        kernel.mailer.sent.findLast(({ to }) => to === address)?.text ?? "",
      )?.[0];
      assert(link !== undefined, `no link was sent to ${address}`);
      return link;
    },
    isLocked: async (token: string) => (await must<JsonObject>(token, "identity.whoAmI", {})).isLocked,
  };
}
