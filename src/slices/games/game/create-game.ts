import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { categoryIdField, saveCategory } from "#slices/activities/api.ts";
import { isCourseStaff, manages } from "#slices/courses/api.ts";
import { gameAssigned } from "../events.ts";
import { GamePoll, GameSettings, ListedGame, questionsMax, titleField } from "../schema.ts";
import { operation } from "../tables.ts";
import { insertGame, insertRefusals } from "./games.ts";
import { listedGame } from "./listed-games.ts";
import { addSimulatedPlayers } from "./players.ts";
import {
  chooseQuestions,
  examRefusals,
  examsAtRisk,
  GameSource,
  requireNoExam,
  sourceRefusals,
} from "./source.ts";

const Input = GameSource.extend({
  title: titleField.optional().meta({ description: "By default, that of the quiz or the earlier game." }),
  polls: z.array(GamePoll).max(20).default([]),
  settings: GameSettings.prefault({}),
  closesAt: instantField("end", "When homework is due.").nullable().default(null),
  isGraded: z
    .boolean()
    .default(false)
    .meta({ description: "Adds a column to the gradebook. Speed doesn't count there." }),
  categoryId: categoryIdField,
  revealsExam: z
    .boolean()
    .default(false)
    .meta({ description: "Confirms that it may reveal answers to a graded quiz." }),
});

/** The questions are frozen as they are now. Types that don't suit a game, such as essays, are left out. */
export const createGame = operation({
  name: "games.createGame",
  summary: "Creates a game from a quiz or from questions of the bank. Players can join immediately.",
  kind: "command",
  input: Input,
  output: ListedGame,
  policy: isCourseStaff,
  refusals: { ...sourceRefusals, ...examRefusals, ...insertRefusals, no_questions: "failed_precondition" },
  async handle(context) {
    const { input, found, actor, tx, now, random, emit, slices } = context;
    const { courseId, settings, polls } = input;
    requireConsistent(input, now);
    const chosen = await chooseQuestions(tx, input, random);
    const questions = [
      ...polls.filter(({ isFirst }) => isFirst),
      ...chosen.questions,
      ...polls.filter(({ isFirst }) => !isFirst),
    ];
    if (questions.length === 0)
      throw new Refusal(
        "no_questions",
        "A game needs at least one choice, true or false, number, short text or ordering question, or a poll.",
      );
    if (questions.length > questionsMax)
      throw invalidField("polls", `A game can have at most ${questionsMax} questions.`);
    const exams = await examsAtRisk(tx, { courseId, questions, now, slices });
    requireNoExam(exams, { revealsExam: input.revealsExam, isInstructor: manages(found.access) });
    const row = await insertGame(context, {
      course_id: courseId,
      title: input.title ?? chosen.title ?? "Quiz game",
      settings,
      questions,
      graded: input.isGraded,
      closes_at: input.closesAt,
      confirmedIds: exams.upcomingIds,
      practice_of: null,
    });
    await saveCategory(context, row, input.categoryId);
    await addSimulatedPlayers(context, row);
    if (settings.pace === "homework") emit(gameAssigned, { gameId: row.id, courseId });
    return listedGame(tx, row, { actor, now });
  },
});

function requireConsistent({ settings, polls, closesAt }: z.output<typeof Input>, now: number): void {
  const isHomework = settings.pace === "homework";
  if (settings.pace === "timer" && settings.seconds === null)
    throw invalidField("settings.seconds", "A game that runs on a timer needs a time limit.");
  if (settings.teamCount === 1) throw invalidField("settings.teamCount", "Choose at least 2 teams, or none.");
  if (isHomework && settings.teamCount > 0)
    throw invalidField("settings.teamCount", "Homework has no teams.");
  if (!isHomework && closesAt !== null) throw invalidField("closesAt", "Only homework has a due date.");
  if (closesAt !== null && closesAt <= now) throw invalidField("closesAt", "Choose a date in the future.");
  for (const [at, { type, options }] of polls.entries()) {
    if (type === "poll" && options.length < 2)
      throw invalidField(`polls.${at}.options`, "Add at least 2 options.");
    if (type === "word_cloud" && options.length > 0)
      throw invalidField(`polls.${at}.options`, "A word cloud has no options.");
  }
}
