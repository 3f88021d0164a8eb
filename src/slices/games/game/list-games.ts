import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { courseIdField, coursesOf, optionalCoursePolicy } from "#slices/courses/api.ts";
import { onlyParticipants } from "../policy.ts";
import { gamesMax, ListedGame } from "../schema.ts";
import { operation } from "../tables.ts";
import { gamesOf, selectGames } from "./games.ts";
import { listedGames } from "./listed-games.ts";

export const listGames = operation({
  name: "games.listGames",
  summary: "Lists the games of one course, or of all your courses, newest first.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField.optional() }),
  output: z.object({ games: z.array(ListedGame).meta({ description: `At most ${gamesMax}.` }) }),
  policy: optionalCoursePolicy(onlyParticipants),
  async handle({ input, actor, db, now }) {
    const courseIds =
      input.courseId === undefined
        ? (await coursesOf(db, actor)).map(({ courseId }) => courseId)
        : [input.courseId];
    if (courseIds.length === 0) return { games: [] };
    const rows = await gamesOf(db, selectGames(db).where("course_id", "in", courseIds).limit(gamesMax));
    return { games: await listedGames(db, rows, { actor, now: exactTime(now) }) };
  },
});
