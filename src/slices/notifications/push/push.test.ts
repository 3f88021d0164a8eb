/** Push notifications, with a push service on this machine that decrypts them as a browser would. */
import assert from "node:assert/strict";
import { createPublicKey } from "node:crypto";
import { type TestContext, test } from "node:test";
import { jwtVerify } from "jose";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { eachEngine, onSqlite, type TestEngine } from "#engines/store/testing/each-engine.ts";
import { startPushService } from "#engines/web-push/testing.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { chatSlice } from "../../chat/slice.ts";
import { coursesTaughtBy } from "../../courses/api.ts";
import { coursesSlice } from "../../courses/slice.ts";
import { createAuthenticator } from "../../identity/api.ts";
import { buildSchool } from "../../identity/fixtures.ts";
import { identitySlice } from "../../identity/slice.ts";
import { alertsPerDayMax, minorPushesPerDayMax } from "../schema.ts";
import { notificationsSlice } from "../slice.ts";
import { mailAfterPushMs, pushDelayMs, pushPauseMs } from "./push-notifications.ts";

const slices = [identitySlice({ coursesTaughtBy }), coursesSlice, notificationsSlice, chatSlice];

/** A student who has turned on push notifications, and quiet hours off. It's 1:00 at the school. */
async function openSchool(t: TestContext, engine: TestEngine) {
  const closing: (() => Promise<void>)[] = [];
  t.after(async () => {
    for (const close of closing) await close();
  });
  const store = await engine.open(
    { after: (close) => closing.push(close) },
    { migrations: migrationsOf(slices) },
  );
  const kernel = await openTestKernel({ slices, store, authenticator: createAuthenticator });
  const service = await startPushService();
  closing.unshift(kernel.close, async () => service[Symbol.asyncDispose]());
  const { instructor, student } = await buildSchool(kernel);
  const teach = (name: string, input: JsonObject) =>
    kernel.must<Record<string, string>>(instructor.token, name, input);
  const study = <Output>(name: string, input: JsonObject = {}) =>
    kernel.must<Output>(student.token, name, input);
  async function wait(ms: number) {
    await kernel.kernel.settle();
    kernel.clock.advance(ms);
    for (let round = 0; round < 2; round++) await kernel.kernel.settle();
  }
  const { courseId = "" } = await teach("courses.createCourse", {
    code: "SKY",
    term: "2026",
    title: "The sky",
  });
  await teach("courses.enrollPerson", { courseId, email: student.email, role: "student" });
  await wait(0);
  await study("notifications.markNotificationsRead");
  await study("notifications.updateNotificationPreferences", { version: 1, quietFrom: null, quietTo: null });
  await study("notifications.subscribeToPush", service.subscription);
  return {
    kernel,
    service,
    student,
    courseId,
    teach,
    study,
    wait,
    async announce(title: string) {
      const { announcementId } = await teach("courses.postAnnouncement", { courseId, title });
      await wait(0);
      return announcementId;
    },
    titles: () => service.received.map(({ message }) => message.title),
    mails: () =>
      kernel.mailer.sent.filter(({ to, text }) => to === student.email && text.includes("The sky")),
  };
}

eachEngine("push notifications", (engine) => {
  test("a notification is pushed once, signed by the school, and then isn't emailed at once", async (t) => {
    const { kernel, service, study, announce, wait, mails, courseId } = await openSchool(t, engine);
    const announcementId = await announce("No lecture today");
    await wait(pushDelayMs);
    await wait(mailAfterPushMs);
    assert.equal(service.received.length, 1);
    assert.deepEqual(mails(), []);
    const [push] = service.received;
    assert.match(push?.message.title ?? "", /No lecture today/);
    assert(push?.message.path.startsWith(`/courses/${courseId}`));
    assert.partialDeepStrictEqual(push?.message, { body: "The sky", subjectIds: [announcementId] });

    const { publicKey } = await study<{ publicKey: string }>("notifications.beginPushSubscription");
    const [, token = "", key] = /^vapid t=(.+), k=(.+)$/.exec(push?.headers.get("authorization") ?? "") ?? [];
    assert.equal(key, publicKey);
    const point = Buffer.from(publicKey, "base64url");
    const jwk = {
      kty: "EC",
      crv: "P-256",
      x: point.toString("base64url", 1, 33),
      y: point.toString("base64url", 33),
    };
    await jwtVerify(token, createPublicKey({ format: "jwk", key: jwk }), {
      audience: service.origin,
      currentDate: new Date(kernel.clock.now()),
    });
  });

  onSqlite().test("nothing is pushed once it's read, and quiet hours end with one message", async (t) => {
    const { study, announce, wait, titles } = await openSchool(t, engine);
    await announce("Seen in the app");
    await study("notifications.markNotificationsRead");
    await wait(pushDelayMs);
    await study("notifications.updateNotificationPreferences", { version: 2, quietFrom: 0, quietTo: 8 * 60 });
    for (const title of ["Night one", "Night two"]) await announce(title);
    await wait(6 * hourMs);
    assert.deepEqual(titles(), []);
    await wait(hourMs);
    assert.deepEqual(titles(), ["2 new notifications"]);
  });

  onSqlite().test("chat can't use up the day's budget, and nothing exceeds it", async (t) => {
    const { student, courseId, teach, study, announce, wait, titles, mails } = await openSchool(t, engine);
    const { roomId = "" } = await teach("chat.openRoom", { courseId, personId: student.id });
    for (let seq = 1; seq <= minorPushesPerDayMax + 1; seq++) {
      await teach("chat.postMessage", { roomId, text: "Are you there?" });
      await wait(pushPauseMs.minor);
      await study("chat.markRoomRead", { roomId, seq });
    }
    assert.equal(titles().length, minorPushesPerDayMax);
    for (let count = minorPushesPerDayMax; count <= alertsPerDayMax; count++) {
      await announce("Important");
      await wait(pushPauseMs.urgent);
    }
    await wait(mailAfterPushMs);
    assert.deepEqual([titles().length, mails().length], [alertsPerDayMax, 0]);
  });

  onSqlite().test("if the push service is down, the email goes out instead", async (t) => {
    const { service, announce, wait, mails } = await openSchool(t, engine);
    service.status = 503;
    await announce("Room change");
    await wait(pushDelayMs);
    await wait(mailAfterPushMs);
    assert.equal(mails().length, 1);
  });

  onSqlite().test("a device gets nothing more once it's gone or signed out", async (t) => {
    const { service, study, announce, wait, titles } = await openSchool(t, engine);
    for (const status of [410, 201]) {
      service.status = status;
      await announce("Lost");
      await wait(pushPauseMs.urgent);
    }
    await study("notifications.subscribeToPush", service.subscription);
    await study("identity.logout");
    await announce("Private");
    await wait(pushPauseMs.urgent);
    assert.deepEqual(titles(), []);
  });

  onSqlite().test(
    "an address in the school's network is refused, and so are keys that aren't keys",
    async (t) => {
      const { kernel, service, student } = await openSchool(t, engine);
      const inside = [
        "https://10.0.0.5/",
        "https://169.254.169.254/",
        "https://[::1]/",
        "file:///etc/passwd",
      ];
      for (const wrong of [...inside.map((endpoint) => ({ endpoint })), { p256dh: "B".repeat(87) }]) {
        const result = await kernel.call(student.token, "notifications.subscribeToPush", {
          ...service.subscription,
          ...wrong,
        });
        assert.equal("failure" in result && result.failure.code, "invalid_input", JSON.stringify(wrong));
      }
    },
  );
});
