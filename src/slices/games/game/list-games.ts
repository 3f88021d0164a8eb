import { z } from "zod";
import {
  changedBy,
  courseIdField,
  coursesOf,
  loadAccessByCourse,
  optionalCoursePolicy,
  takesPart,
  teaches,
} from "#slices/courses/api.ts";
import { onlyParticipants } from "../policy.ts";
import { loadResults } from "../results/results.ts";
import { gamesMax, ListedGame } from "../schema.ts";
import { operation } from "../tables.ts";
import { listedGame, selectGames } from "./games.ts";

export const listGames = operation({
  name: "games.listGames",
  summary: "Lists the games of one course, or of all your courses, newest first.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField.optional() }),
  output: z.object({ games: z.array(ListedGame).describe(`At most ${gamesMax}.`) }),
  policy: optionalCoursePolicy(onlyParticipants),
  async handle({ input, actor, db, now }) {
    const asked =
      input.courseId === undefined
        ? (await coursesOf(db, actor)).map(({ courseId }) => courseId)
        : [input.courseId];
    const accessByCourse = new Map(
      [...(await loadAccessByCourse(db, actor, asked))].filter(([, own]) => takesPart(own)),
    );
    if (accessByCourse.size === 0) return { games: [] };
    const rows = await selectGames(db)
      .where("course_id", "in", [...accessByCourse.keys()])
      .limit(gamesMax)
      .execute();
    const personId = changedBy(actor);
    const resultOf = await loadResults(db, rows, [personId]);
    const games = rows.map((row) => {
      const canHost = teaches(accessByCourse.get(row.course_id) ?? { kind: "outsider" });
      return listedGame(row, { canHost, own: resultOf(row, personId), now });
    });
    return { games };
  },
});
