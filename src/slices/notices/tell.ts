/** Turns events from the event log into notifications, once per person, even if it is repeated. */
import { z } from "zod";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { CourseRole, membersOfCourse, notification } from "#slices/courses/api.ts";
import { kindNamed, type News, newsOf } from "./kinds.ts";
import { mailTime } from "./mail-time.ts";
import { preferencesOfPeople } from "./preferences.ts";
import { job, type NoticesTable, type NoticesTables } from "./tables.ts";

/** People notified in one transaction. */
const peoplePerStep = 200;

/** What it takes from the transaction. */
export interface Telling {
  readonly database: Database;
  readonly slices: Contributors;
  readonly now: number;
  readonly newId: () => string;
}

/** Creates the notification for everyone in `personIds` who doesn't have it yet. */
export async function tell(
  { database, slices, now, newId }: Telling,
  { kind, courseId, subjectId, eventKey }: News,
  personIds: readonly string[],
): Promise<void> {
  if (personIds.length === 0) return;
  const declared = kindNamed(slices, kind);
  const preferences = await preferencesOfPeople(database, personIds);
  const rows: NoticesTable[] = personIds.map((personId) => {
    const request = preferences.get(personId);
    const mode = request?.mail(declared) ?? "off";
    return {
      id: newId(),
      person_id: personId,
      event_key: eventKey,
      kind,
      course_id: courseId,
      subject_id: subjectId,
      created_at: now,
      read_at: null,
      mail_at: request === undefined ? null : mailTime(mode, now, request),
      mail_as: mode === "off" ? null : mode,
      mail_id: null,
    };
  });
  await tablesOf<NoticesTables>(database)
    .insertInto("notices")
    .values(rows)
    .onConflict((conflict) => conflict.columns(["person_id", "event_key"]).doNothing())
    .execute();
}

const SpreadInput = z.strictObject({
  kind: z.string(),
  courseId: z.string(),
  subjectId: z.string(),
  eventKey: z.string(),
  roles: z.array(CourseRole),
  except: z.string().nullable(),
});

/** Notifies everyone concerned in a course, a few hundred at a time. */
export const spreadNotice = job({
  name: "notices.spreadNotice",
  title: "Notify the people in a course",
  inputSchema: SpreadInput,
  async run({ input, read, write, services: { slices } }) {
    const { roles, except, ...news } = input;
    let told = 0;
    for (let after: string | null = ""; after !== null; ) {
      const from: string = after;
      const { personIds, next } = await read((db) =>
        membersOfCourse(db, { courseId: news.courseId, roles, after: from, limit: peoplePerStep }),
      );
      const meant = personIds.filter((personId) => personId !== except);
      await write(({ tx, now, newId }) => tell({ database: tx, slices, now, newId }, news, meant));
      told += meant.length;
      after = next;
    }
    return { told };
  },
});

/** The kinds that events trigger. */
function rulesOf(slices: Contributors) {
  return notification.of(slices).flatMap(({ kind, when }) => ("events" in when ? [{ kind, when }] : []));
}

/** Follows events in courses. */
export const tellOfEvents: ClusterSubscriber = {
  where: "once",
  name: "notices.tellOfEvents",
  events: (slices) => rulesOf(slices).flatMap(({ when }) => when.events),
  async take(step) {
    for (const { kind, when } of rulesOf(step.slices)) {
      const occasion = when.read(step.event);
      if (occasion === null || (await occasion.onlyIf?.(step.database)) === false) continue;
      const { to } = occasion;
      const news = newsOf(kind, occasion);
      if ("personId" in to) await tell(step, news, [to.personId]);
      else if ("people" in to) await tell(step, news, await to.people(step.database));
      else await step.enqueue(spreadNotice, { ...news, roles: [...to.roles], except: to.except ?? null });
    }
  },
};
