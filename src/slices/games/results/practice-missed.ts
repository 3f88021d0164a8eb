import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { allowIf } from "#kernel/declare/policy.ts";
import { manages, studies, teaches } from "#slices/courses/api.ts";
import { gameAssigned } from "../events.ts";
import { gamesOf, insertGame, insertRefusals, isOver, selectGames, withLastDates } from "../game/games.ts";
import { examRefusals, examsAtRisk, requireNoExam } from "../game/source.ts";
import { gameRows } from "../policy.ts";
import { GameSettings, gameIdField, titleLengthMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadMissed } from "./missed.ts";

const settings = GameSettings.parse({ pace: "homework", scoring: "accuracy", seconds: null });

/** A game has one practice for the whole course. The first call creates it, and later ones return it. */
export const practiceMissed = operation({
  name: "games.practiceMissed",
  summary: "Makes a practice game without a clock from the questions that most players missed.",
  kind: "command",
  audience: "none",
  input: z.strictObject({
    gameId: gameIdField,
    revealsExam: z
      .boolean()
      .default(false)
      .meta({ description: "For instructors: it may reveal answers to a graded quiz." }),
  }),
  output: z.object({ gameId: z.string().meta({ description: "Of the practice game." }) }),
  policy: gameRows.policy(
    "teaches the game's course, or studies in it once the game is over",
    ({ row, access }, { now }) =>
      allowIf(
        teaches(access) || (studies(access) && isOver(row, now)),
        "Students can practice once the game is over.",
      ),
  ),
  refusals: {
    ...insertRefusals,
    ...examRefusals,
    nothing_missed: "failed_precondition",
    game_running: "failed_precondition",
  },
  prepare: ({ input, read }) => read((db) => loadMissed(db, input.gameId)),
  async handle(context) {
    const { input, facts: missed, found, tx, now, emit, slices } = context;
    const { id, course_id: courseId, title, pace } = found.row;
    const [existing] = await gamesOf(
      tx,
      selectGames(tx).where("course_id", "=", courseId).where("practice_of", "=", id),
    );
    if (existing !== undefined) return { gameId: existing.id };
    // Otherwise the practice would show the key to students who haven't played yet.
    const [forAll = found.row] = await withLastDates(tx, [found.row]);
    if (!isOver(forAll, now) && (pace !== "homework" || found.row.graded))
      throw new Refusal("game_running", "Wait until the game is over.");
    if (missed.length === 0) throw new Refusal("nothing_missed", "Most players got every question right.");
    const questions = found.row.questions.filter((_, at) => missed.includes(at + 1));
    const isStaff = teaches(found.access);
    const exams = await examsAtRisk(tx, { courseId, questions, now, slices });
    // Students mustn't learn which quiz asks these questions.
    if (!isStaff && exams.inProgress.length + exams.upcoming.length > 0)
      throw new Refusal("forbidden", "Ask an instructor to set up the practice for this game.");
    requireNoExam(exams, { revealsExam: input.revealsExam, isInstructor: manages(found.access) });
    const practice = await insertGame(context, {
      course_id: courseId,
      title: `Practice: ${title}`.slice(0, titleLengthMax).toWellFormed(),
      settings,
      questions,
      graded: false,
      closes_at: null,
      confirmedIds: exams.upcomingIds,
      practice_of: id,
    });
    if (isStaff) emit(gameAssigned, { gameId: practice.id, courseId });
    return { gameId: practice.id };
  },
});
