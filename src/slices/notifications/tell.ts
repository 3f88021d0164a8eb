/** Turns events from the event log into notifications, once per person, even if it is repeated. */
import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { CourseRole } from "#contributions/membership.ts";
import { notification } from "#contributions/notifications.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import type { JobRun } from "#kernel/declare/job.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { membersOfCourse } from "#slices/courses/api.ts";
import { kindNamed, type News, newsOf } from "./kinds.ts";
import { afterQuiet, mailTime } from "./mail-time.ts";
import { preferencesOfPeople } from "./preferences.ts";
import { mailAfterPushMs, pushDelayMs } from "./push/push-notifications.ts";
import { subscribersAmong } from "./push/subscriptions.ts";
import { whoToTell } from "./recipients.ts";
import { job, type NotificationsTable, type NotificationsTables } from "./tables.ts";

/** People notified in one transaction. */
const peoplePerStep = 100;

/** What it takes from the transaction. */
interface Telling {
  readonly database: Database;
  readonly slices: Contributors;
  readonly now: number;
  readonly newId: () => string;
}

/** Creates the notification for everyone in `personIds` who doesn't have it yet. */
async function tell(
  { database, slices, now, newId }: Telling,
  { kind, courseId, subjectId, eventKey }: News,
  personIds: readonly string[],
  seenBy?: string,
): Promise<void> {
  if (personIds.length === 0) return;
  const declared = kindNamed(slices, kind);
  const preferences = await preferencesOfPeople(database, personIds);
  const subscribers = await subscribersAmong(database, personIds);
  const rows: NotificationsTable[] = personIds.map((personId) => {
    const request = personId === seenBy ? undefined : preferences.get(personId);
    const mode = request?.mail(declared) ?? "off";
    const waitsForPush = request !== undefined && mode === "at_once" && subscribers.has(personId);
    const mailFrom = waitsForPush ? afterQuiet(now, request) + mailAfterPushMs : now;
    return {
      id: newId(),
      person_id: personId,
      event_key: eventKey,
      kind,
      course_id: courseId,
      subject_id: subjectId,
      created_at: now,
      read_at: personId === seenBy ? now : null,
      mail_at: request === undefined ? null : mailTime(mode, mailFrom, request),
      mail_as: mode === "off" ? null : mode,
      mail_id: null,
    };
  });
  const db = tablesOf<NotificationsTables>(database);
  const created = await db
    .insertInto("notifications")
    .values(rows)
    .onConflict((conflict) => conflict.columns(["person_id", "event_key"]).doNothing())
    .returning(["id", "person_id"])
    .execute();
  const waiting = created
    .filter(({ person_id }) => person_id !== seenBy && subscribers.has(person_id))
    .map(({ id, person_id }) => ({ person_id, notification_id: id, due_at: now + pushDelayMs }));
  if (waiting.length > 0) await db.insertInto("waiting_pushes").values(waiting).execute();
}

/** Notifies people from a job, and returns how many. Checking their access is slow, so writes don't wait for it. */
export async function tellFromJob(
  { read, write, now, services: { slices } }: JobRun<NotificationsTables, unknown>,
  news: News,
  personIds: readonly string[],
): Promise<number> {
  const recipients = await read((database) => whoToTell({ database, slices, now }, news, personIds));
  if (recipients.length > 0)
    await write((step) => tell({ ...step, database: step.tx, slices }, news, recipients));
  return recipients.length;
}

const SpreadInput = z.strictObject({
  kind: z.string(),
  courseId: z.string(),
  subjectId: z.string(),
  eventKey: z.string(),
  roles: z.array(CourseRole),
  except: z.string().nullable(),
});

/** Notifies everyone concerned in a course, a hundred at a time. */
export const spreadNotification = job({
  name: "notifications.spreadNotification",
  title: "Notify the people in a course",
  inputSchema: SpreadInput,
  async run(run) {
    const { roles, except, ...news } = run.input;
    let told = 0;
    for (let after: string | null = ""; after !== null;) {
      const from: string = after;
      const { personIds, next } = await run.read((db) =>
        membersOfCourse(db, { courseId: news.courseId, roles, after: from, limit: peoplePerStep }),
      );
      const meant = personIds.filter((personId) => personId !== except);
      told += await tellFromJob(run, news, meant);
      after = next;
    }
    return { told };
  },
});

/** Notifies some of a long list of people, such as the followers of a thread. */
export const notifyPeople = job({
  name: "notifications.notifyPeople",
  title: "Notify a group of people",
  inputSchema: SpreadInput.omit({ roles: true, except: true }).extend({ personIds: z.array(z.string()) }),
  async run(run) {
    const { personIds, ...news } = run.input;
    return { told: await tellFromJob(run, news, personIds) };
  },
});

/** The kinds that events trigger. */
function rulesOf(slices: Contributors) {
  return notification.of(slices).flatMap(({ kind, when, alsoWhen }) =>
    [...("events" in when ? [when] : []), ...(alsoWhen?.(slices) ?? [])].map((rule) => ({
      kind,
      when: rule,
    })),
  );
}

/** Follows events in courses. */
export const tellOfEvents: ClusterSubscriber = {
  where: "once",
  name: "notifications.tellOfEvents",
  events: (slices) => rulesOf(slices).flatMap(({ when }) => when.events),
  async take(step) {
    for (const { kind, when } of rulesOf(step.slices)) {
      const occasion = when.read(step.event);
      if (occasion === null) continue;
      const { to } = occasion;
      const news = newsOf(kind, occasion);
      if ("roles" in to) {
        await step.enqueue(spreadNotification, { ...news, roles: [...to.roles], except: to.except ?? null });
        continue;
      }
      const meant = "personId" in to ? [to.personId] : await to.people(step.database);
      if (meant.length <= peoplePerStep)
        await tell(step, news, await whoToTell(step, news, meant), occasion.seenBy);
      else
        for (const personIds of batchesOf(meant, peoplePerStep))
          await step.enqueue(notifyPeople, { ...news, personIds });
    }
  },
};
