/** Sends one push message to one device. The text is written at the last moment, with what the reader may see then. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { translator } from "#engines/translations/translations.ts";
import { sendPush } from "#engines/web-push/web-push.ts";
import { isView } from "#kernel/access/view.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { PushMessage } from "#shared/push-message.ts";
import { actorOfSession, languageOf, personById } from "#slices/identity/api.ts";
import { describe, readerOf } from "../describe.ts";
import { kindNamed } from "../kinds.ts";
import { nextDigest } from "../mail-time.ts";
import { preferencesOfPeople } from "../preferences.ts";
import { job, type NotificationsTables, type PushSubscriptionsTable } from "../tables.ts";
import { vapidSecret } from "./subscriptions.ts";

const attemptsMax = 4;
const ttlS = 12 * 3_600;
/** These keep a message under the 4 kB that push services accept. */
const linesMax = 3;
const lineLengthMax = 120;
const subjectsMax = 20;

const Input = z.strictObject({
  subscriptionId: z.string(),
  notificationIds: z.array(z.string()),
  isUrgent: z.boolean(),
});
type Input = z.output<typeof Input>;

export const sendPushJob = job({
  name: "notifications.sendPush",
  title: "Send a push notification",
  // Its own lane, so that a push service that hangs holds up nothing else.
  lane: { name: "push", runningMax: 16 },
  attemptsMax,
  inputSchema: Input,
  async run({ input, read, services, now, attempt }) {
    const device = await read((db) => findDevice(db, input.subscriptionId));
    if (device === undefined || !(await read((db) => isSignedIn(db, device, now))))
      return { outcome: "gone" };
    const message = await read((db) =>
      messageFor(db, services.slices, { ...input, personId: device.person_id, now }),
    );
    if (message === null) return { outcome: "outdated" };
    const url = new URL(services.publicUrl());
    const sender = {
      outbound: services.outbound,
      secret: vapidSecret(services.tokens),
      contact: `https://${url.host}`,
      now,
    };
    const outcome = await sendPush(sender, device, {
      content: JSON.stringify(message),
      ttlS,
      isUrgent: input.isUrgent,
    });
    // After the last attempt the job just ends. An admin could do nothing about it, and the email is still sent.
    if (outcome === "failed" && attempt < attemptsMax)
      throw new Error("The push service didn't accept the message.");
    return { outcome };
  },
  async finish({ input, result: { outcome }, ...step }) {
    if (outcome === "gone")
      await step.tx.deleteFrom("push_subscriptions").where("id", "=", input.subscriptionId).execute();
    if (outcome === "accepted") await moveMailToDigest(step, input);
  },
  // After a restore from a backup, these jobs are held back, and an admin can discard them.
  async discard() {},
});

function findDevice(db: Kysely<NotificationsTables>, id: string) {
  return db.selectFrom("push_subscriptions").selectAll().where("id", "=", id).executeTakeFirst();
}

async function isSignedIn(
  db: Kysely<NotificationsTables>,
  device: PushSubscriptionsTable,
  now: number,
): Promise<boolean> {
  try {
    const actor = await actorOfSession(db, { sessionId: device.session_id, expiresAt: now }, now);
    if (isView(actor)) return true;
    // The session must still have all of the person's roles. They may have been given one since, which this session can't use.
    return personOf(actor).roles.length === (await personById(db, device.person_id))?.roles.length;
  } catch (error) {
    if (error instanceof Refusal) return false;
    throw error;
  }
}

/** Null if the reader has read everything, or may no longer see any of it. */
async function messageFor(
  db: Kysely<NotificationsTables>,
  slices: Contributors,
  { personId, notificationIds, now }: { personId: string; notificationIds: readonly string[]; now: number },
): Promise<PushMessage | null> {
  const person = await personById(db, personId);
  if (person === null) return null;
  const rows = await db
    .selectFrom("notifications")
    .selectAll()
    .where("person_id", "=", personId)
    .where("id", "in", notificationIds)
    .where("read_at", "is", null)
    .orderBy("id", "desc")
    .execute();
  const translate = translator(await languageOf(db, personId));
  const notifications = (
    await describe({ database: db, actor: readerOf(person), now }, slices, rows)
  ).flatMap(({ title, path, ...notification }) =>
    title === null || path === null
      ? []
      : [{ ...notification, path, line: translate(kindNamed(slices, notification.kind).line(title)) }],
  );
  const [latest] = notifications;
  if (latest === undefined) return null;
  const tag = latest.notificationId;
  const subjectIds = [...new Set(notifications.map(({ subjectId }) => subjectId))].slice(0, subjectsMax);
  if (notifications.length === 1) {
    const { line, course, path, notificationId } = latest;
    return { title: shortened(line), body: shortened(course.title), path, tag, notificationId, subjectIds };
  }
  const lines = notifications.slice(0, linesMax).map(({ line }) => shortened(line));
  const title = translate(`${notifications.length} new notifications`);
  return { title, body: lines.join("\n"), path: "/notifications", tag, notificationId: null, subjectIds };
}

function shortened(line: string): string {
  const characters = [...line];
  return characters.length > lineLengthMax ? `${characters.slice(0, lineLengthMax - 1).join("")}…` : line;
}

/**
 * Moves the emails of pushed notifications to the digest, so that people are only interrupted once. What they don't open still
 * shows up there.
 */
async function moveMailToDigest(
  { tx, now }: Step<NotificationsTables>,
  { subscriptionId, notificationIds }: Input,
): Promise<void> {
  const personId = (await findDevice(tx, subscriptionId))?.person_id;
  if (personId === undefined) return;
  const preferences = (await preferencesOfPeople(tx, [personId])).get(personId);
  if (preferences === undefined) return;
  await tx
    .updateTable("notifications")
    .set({ mail_as: "digest", mail_at: nextDigest(now, preferences) })
    .where("person_id", "=", personId)
    .where("id", "in", notificationIds)
    .where("mail_as", "=", "at_once")
    .where("mail_at", "is not", null)
    .execute();
}
