import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { pageFields, pageOf, pageOfList } from "#kernel/declare/paging.ts";
import { isCourseStaff } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { AskedPlace, placesOf } from "./places.ts";
import { byStudent, type SharedTurn, scopeFields, sharedTurns } from "./shared-turns.ts";

const Topic = z
  .object({
    place: AskedPlace,
    questions: z.int(),
    students: z.int(),
    stuck: z.int().meta({ description: "Students who got no helpful answer here, or asked again." }),
  })
  .meta({ id: "TutorTopic" });

/** A topic is a place in the course. Those where most students are stuck come first. */
export const listTopics = operation({
  name: "tutor.listTopics",
  summary: "Lists the places in a course that students ask the tutor about, and how many are stuck there.",
  kind: "read",
  input: z.strictObject({ ...scopeFields, ...pageFields }),
  output: pageOf(Topic),
  whileLocked: "open",
  policy: isCourseStaff,
  async handle({ input, found, actor, db, now, slices }) {
    const { turns } = await sharedTurns(db, input, exactTime(now), found);
    const placeOf = await placesOf({ database: db, actor, now, slices }, input.courseId, turns);
    const topics = [...Map.groupBy(turns, (turn) => placeOf(turn)?.path).values()].flatMap((here) => {
      const place = here[0] && placeOf(here[0]);
      if (!place) return [];
      const students = byStudent(here);
      return [
        { place, questions: here.length, students: students.length, stuck: students.filter(isStuck).length },
      ];
    });
    topics.sort(
      (one, other) =>
        other.stuck - one.stuck ||
        other.students - one.students ||
        (one.place.path < other.place.path ? -1 : 1),
    );
    return pageOfList(topics, input);
  },
});

/** Takes one student's turns at one place. If they rated the latest answer, that decides. */
function isStuck([latest, ...earlier]: readonly SharedTurn[]): boolean {
  if (latest?.rating != null) return latest.rating === "unhelpful";
  return earlier.length > 0 || latest?.result === "unanswered";
}
