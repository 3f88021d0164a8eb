/** Attending a class, online or in a room, counts as being active in its course. */
import { lastActive } from "#contributions/last-active.ts";
import { tablesOf } from "#engines/store/port.ts";
import { classSubject } from "../contributions.ts";
import type { LiveClassesTables } from "../tables.ts";
import { attendanceSubject } from "./column.ts";

export const lastAttended = lastActive({
  kinds: [classSubject.kind, attendanceSubject.kind],
  async read(database, courseId) {
    const classes = tablesOf<LiveClassesTables>(database)
      .selectFrom("live_classes")
      .where("course_id", "=", courseId);
    const joined = await classes
      .innerJoin("live_class_attendance", "class_id", "id")
      .select(({ fn }) => ["person_id", fn.max("joined_at").as("at")])
      .groupBy("person_id")
      .execute();
    // An attendance mark has no time of its own, so we use its class's. A class that hasn't started has no time yet.
    const marked = await classes
      .innerJoin("attendance_marks", "class_id", "id")
      .select(({ fn }) => ["person_id", fn.max(fn.coalesce("live_since", "ended_at")).as("at")])
      .where("status", "in", ["present", "late"])
      .groupBy("person_id")
      .execute();
    const times = [...joined, ...marked].flatMap(({ person_id, at }) =>
      at === null ? [] : [[person_id, Number(at)] as const],
    );
    // A map keeps the last of a person's times.
    return new Map(times.sort(([, one], [, other]) => one - other));
  },
});
