import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField, coursePolicy, notAssignedTo } from "#slices/courses/api.ts";
import { onlyParticipants } from "../policy.ts";
import { loadRecords } from "../roll-call/records.ts";
import { AttendanceStatus, LiveClass } from "../schema.ts";
import { operation } from "../tables.ts";
import { selectClasses, shownClass } from "./classes.ts";

/** A class is past once it has ended, or its time is over and it isn't live. */
export const listClasses = operation({
  name: "live-classes.listClasses",
  summary: "Lists a course's live and upcoming classes, soonest first, or its past ones, latest first.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, isPast: z.boolean().default(false), ...pageFields }),
  output: pageOf(LiveClass).extend({
    schoolHasVideo: z.boolean().meta({ description: "Whether the school has set up audio and video." }),
    myAttendance: z
      .array(z.object({ classId: z.string(), status: AttendanceStatus }).meta({ id: "OwnAttendance" }))
      .meta({ description: "What is recorded for you at the classes on this page." }),
  }),
  policy: coursePolicy("studies or teaches in the course", onlyParticipants),
  async handle({ input: { courseId, isPast, limit, cursor }, actor, db, now, hasMediaServer }) {
    const [direction, beyond] = isPast ? (["desc", "<"] as const) : (["asc", ">"] as const);
    const hidden = await notAssignedTo({ database: db, actor }, [courseId]);
    let classes = selectClasses(db)
      .where("course_id", "=", courseId)
      .$if(hidden.length > 0, (all) => all.where("id", "not in", hidden))
      .where((row) => {
        const isAhead = row("ended_at", "is", null).and("ends_at", ">", exactTime(now));
        const isCurrent = row("live_since", "is not", null).or(isAhead);
        return isPast ? row.not(isCurrent) : isCurrent;
      });
    if (cursor !== undefined) {
      const [startsAt, id] = decodeCursor(cursor, ["integer", "text"]);
      classes = classes.where((row) =>
        row("starts_at", beyond, startsAt).or(row("starts_at", "=", startsAt).and("id", beyond, id)),
      );
    }
    const rows = await classes
      .orderBy("starts_at", direction)
      .orderBy("id", direction)
      .limit(limit + 1)
      .execute();
    const page = cutPage(rows, limit, (row) => [row.starts_at, row.id], shownClass);
    const classIds = page.items.map(({ classId }) => classId);
    const records = await loadRecords(db, classIds, actor.kind === "person" ? [actor.personId] : []);
    const myAttendance = records.map(({ class_id, status }) => ({ classId: class_id, status }));
    return { ...page, schoolHasVideo: hasMediaServer, myAttendance };
  },
});
