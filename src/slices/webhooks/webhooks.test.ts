import assert from "node:assert/strict";
import test, { type TestContext } from "node:test";
import { Webhook } from "standardwebhooks";
import { slices } from "#app/slices.ts";
import { ManualClock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs, minuteMs } from "#base/time-units.ts";
import { serveForTest } from "#engines/outbound/testing.ts";
import { eachEngine, type TestEngine } from "#engines/store/testing/each-engine.ts";
import { webhookOffers } from "#kernel/contributions/webhook-events.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { coursesTaughtBy } from "../courses/api.ts";
import { coursesSlice } from "../courses/slice.ts";
import { createAuthenticator } from "../identity/api.ts";
import { buildSchool, fixturePassword } from "../identity/fixtures.ts";
import { identitySlice } from "../identity/slice.ts";
import { webhooksSlice } from "./slice.ts";

const own = [identitySlice({ coursesTaughtBy }), coursesSlice, consentSlice, webhooksSlice];

async function open(t: TestContext, engine: TestEngine) {
  const clock = new ManualClock();
  const store = await engine.open(t, { clock, migrations: migrationsOf(own) });
  const kernel = await openTestKernel({ slices: own, store, clock, authenticator: createAuthenticator });
  t.after(kernel.close);
  const school = await buildSchool(kernel);
  const receiver = { status: 204, got: [] as { body: string; headers: Record<string, string> }[] };
  const server = await serveForTest(async (request) => {
    receiver.got.push({ body: await request.text(), headers: Object.fromEntries(request.headers) });
    return new Response(null, { status: receiver.status, headers: { location: "http://169.254.169.254/" } });
  });
  t.after(server[Symbol.asyncDispose]);
  let { token } = school.admin;
  const must = <Output>(name: string, input: JsonObject) => kernel.must<Output>(token, name, input);
  const newToken = async (limits: JsonObject = {}) =>
    (await must<{ accessToken: { id: string } }>("identity.createAccessToken", { name: "Hook", ...limits }))
      .accessToken.id;
  return {
    kernel,
    school,
    receiver,
    url: server.origin,
    must,
    newToken,
    async add(eventTypes: string[], limits?: JsonObject) {
      const settings = { url: server.origin, eventTypes, accessTokenId: await newToken(limits) };
      return {
        settings,
        ...(await must<{ webhookId: string; secret: string }>("webhooks.createWebhook", settings)),
      };
    },
    addCourse: async (code: string) =>
      (await must<{ courseId: string }>("courses.createCourse", { code, term: "Autumn", title: "Sky" }))
        .courseId,
    async wait(ms = 2_000) {
      clock.advance(ms);
      await kernel.kernel.settle();
      await kernel.kernel.settle();
    },
    async signInAgain() {
      ({ token } = await kernel.must<{ token: string }>(null, "identity.signIn", {
        email: school.admin.email,
        password: fixturePassword,
      }));
    },
    messages: async (webhookId: string) =>
      (await must<{ items: JsonObject[] }>("webhooks.listWebhookMessages", { webhookId })).items,
    state: async () =>
      (await must<{ webhooks: JsonObject[] }>("webhooks.listWebhooks", {})).webhooks[0]?.state,
  };
}

test("every event that is offered has the input of the read that decides who gets it", () => {
  for (const { read, fields } of webhookOffers.of(slices)) {
    const taken = fields.filter((field) => field in read.input.shape);
    const input = Object.fromEntries(taken.map((field) => [field, "01890a5d-ac96-774b-bcce-b302099a8057"]));
    assert(read.kind === "read" && taken.length > 0 && read.input.safeParse(input).success, read.name);
  }
});

eachEngine("webhooks", (engine) => {
  test("the Standard Webhooks library accepts our signatures, with both secrets after a change", async (t) => {
    const { kernel, add, addCourse, wait, receiver, must } = await open(t, engine);
    await addCourse("BEFORE");
    const { webhookId, secret } = await add(["course.created"]);
    const next = await must<{ secret: string }>("webhooks.replaceSecret", { webhookId });
    const courseId = await addCourse("A");
    const timestamp = new Date(kernel.clock.now()).toISOString();
    await wait();
    assert.equal(receiver.got.length, 1);
    const [{ body, headers } = assert.fail()] = receiver.got;
    t.mock.method(Date, "now", () => kernel.clock.now());
    for (const each of [secret, next.secret])
      assert.deepEqual(new Webhook(each).verify(body, headers), {
        type: "course.created",
        timestamp,
        data: { courseId },
      });
    assert.throws(() => new Webhook(secret).verify(body.replace("created", "deleted"), headers));
  });

  test("a webhook is only told what its token can read, also when a message has waited", async (t) => {
    const { add, addCourse, wait, receiver, must, school, messages, state, newToken } = await open(t, engine);
    const [mine, other] = [await addCourse("A"), await addCourse("B")];
    const { webhookId, settings } = await add(["enrollment.started", "person.added"], { courseIds: [mine] });
    const enroll = (courseId: string, email: string) =>
      must("courses.enrollPerson", { courseId, email, role: "student" });
    await must("identity.addPerson", { name: "New", email: "new@lindenhof.example", roles: ["student"] });
    await enroll(other, school.student.email);
    await enroll(mine, school.student.email);
    receiver.status = 500;
    await wait();
    assert.deepEqual(
      receiver.got.map(({ body }) => JSON.parse(body).data.courseId),
      [mine],
    );

    const log = await must<{ items: JsonObject[] }>("consent.listDisclosures", {
      personId: school.student.id,
    });
    assert.deepEqual(
      log.items.map(({ kind }) => kind),
      ["webhook"],
    );

    await must("identity.revokeAccessToken", { accessTokenId: settings.accessTokenId });
    await enroll(mine, school.otherStudent.email);
    receiver.status = 204;
    await wait(minuteMs);
    assert.deepEqual([receiver.got.length, await state()], [1, "token_ended"]);
    assert.match(String((await messages(webhookId))[0]?.problem), /can no longer see/);
    await must("webhooks.updateWebhook", { ...settings, webhookId, accessTokenId: await newToken() });
    await wait();
    assert.equal(JSON.parse(receiver.got[1]?.body ?? "").data.personId, school.otherStudent.id);
  });

  test("a message is tried ten times with one id, then the webhook pauses, and a replay delivers it", async (t) => {
    const { add, addCourse, wait, receiver, must, messages, state, signInAgain } = await open(t, engine);
    const { webhookId } = await add(["course.created"]);
    // A redirect is a failure, and isn't followed.
    receiver.status = 307;
    await addCourse("A");
    for (const ms of [2_000, ...[0.01, 0.1, 0.5, 2, 5, 10, 14, 20, 24].map((hours) => 1.1 * hours * hourMs)])
      await wait(Math.ceil(ms));
    assert.equal(receiver.got.length, 10);
    await signInAgain();
    assert.deepEqual([(await messages(webhookId))[0]?.state, await state()], ["failed", "gave_up"]);
    assert.equal(new Set(receiver.got.map(({ headers }) => headers["webhook-id"])).size, 1);

    await addCourse("B");
    receiver.status = 200;
    await must("webhooks.pauseWebhook", { webhookId, isPaused: false });
    await must("webhooks.replayMessages", { webhookId });
    await wait();
    assert.deepEqual(
      (await messages(webhookId)).map((message) => message.state),
      ["delivered", "delivered"],
    );
    receiver.status = 410;
    await must("webhooks.sendTest", { webhookId });
    await wait();
    assert.equal(await state(), "gone");
  });

  test("addresses in private networks, other people's tokens and events that aren't offered are refused", async (t) => {
    const { kernel, school, url, newToken } = await open(t, engine);
    const valid = { url, eventTypes: ["course.created"], accessTokenId: await newToken() };
    const foreign = await kernel.must<{ accessToken: { id: string } }>(
      school.instructor.token,
      "identity.createAccessToken",
      { name: "Hers" },
    );
    for (const changes of [
      { url: "https://10.0.0.5/hook" },
      { url: "https://169.254.169.254/latest/meta-data" },
      { url: "http://8.8.8.8/hook" },
      { url: "file:///etc/passwd" },
      { accessTokenId: foreign.accessToken.id },
      { accessTokenId: school.admin.sessionId },
      { eventTypes: ["session.revoked"] },
    ]) {
      const result = await kernel.call(school.admin.token, "webhooks.createWebhook", {
        ...valid,
        ...changes,
      });
      assert.deepEqual(
        "failure" in result && result.failure.problems.map(({ field }) => field),
        Object.keys(changes),
      );
    }
  });
});
