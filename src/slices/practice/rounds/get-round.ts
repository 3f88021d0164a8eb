import { z } from "zod";
import { courseIdField } from "#slices/courses/api.ts";
import { imagesFor, keyRefusals, show } from "#slices/question-bank/api.ts";
import { isOnTrack, masteryOfStudent, skillsOfStudent } from "#slices/skills/api.ts";
import { practicesInCourse } from "../policy.ts";
import type { Practicing } from "../questions/catalog.ts";
import { RoundKind, RoundQuestion, roundIdField } from "../schema.ts";
import { operation, type PracticeAnswersTable } from "../tables.ts";
import { loadRound, loadVariant, practicingOf, requireRoundKeys, resultOf } from "./rounds.ts";

const RoundSkill = z
  .object({
    skillId: z.string(),
    title: z.string(),
    asked: z.int(),
    correct: z.int(),
    isMastered: z.boolean(),
    isOnTrack: z.boolean().meta({
      description: "Whether practice moves on. To master it, you must also get it right in a later sitting.",
    }),
  })
  .meta({ id: "PracticeRoundSkill", description: "Second tries don't count." });

export const getRound = operation({
  name: "practice.getRound",
  summary: "Gets one of your practice rounds, with the feedback for what you've answered.",
  kind: "read",
  underView: "closed",
  input: z.strictObject({ courseId: courseIdField, roundId: roundIdField }),
  output: z
    .object({
      kind: RoundKind,
      skillId: z.string().nullable().meta({ description: "The skill that you chose, or null." }),
      questions: z.array(RoundQuestion),
      skills: z.array(RoundSkill).meta({ description: "Empty until all questions are answered." }),
    })
    .meta({ id: "PracticeRound" }),
  policy: practicesInCourse,
  refusals: keyRefusals,
  async handle(context) {
    const practicing = practicingOf(context.db, context);
    const { db, courseId } = practicing;
    const { round, rows } = await loadRound(practicing, context.input.roundId);
    const keys = await requireRoundKeys(practicing, context, rows);
    const titles = new Map(
      (await skillsOfStudent(db, practicing)).map(({ skillId, title }) => [skillId, title]),
    );
    const questions = [];
    for (const row of rows) {
      const variant = await loadVariant(practicing, row);
      const item = show(variant, { shuffle: true });
      questions.push({
        position: row.position,
        skillTitle: titles.get(row.skill_id) ?? "",
        reason: row.reason,
        item,
        images: await imagesFor(db, courseId, item),
        result:
          row.answered_at === null ? null : await resultOf(db, { variant, solution: keys(variant) }, row),
      });
    }
    const isOver = rows.every((row) => row.answered_at !== null);
    const skills = isOver ? await summaryOf(practicing, rows) : [];
    return { kind: round.kind, skillId: round.skill_id, questions, skills };
  },
});

async function summaryOf(practicing: Practicing, rows: readonly PracticeAnswersTable[]) {
  const firstTries = rows.filter(({ reason }) => reason !== "retry");
  const bySkill = Map.groupBy(firstTries, (row) => row.skill_id);
  const { skills } = await masteryOfStudent(practicing.db, practicing);
  return skills.flatMap((skill) => {
    const { skillId, title, level } = skill;
    const own = bySkill.get(skillId);
    if (own === undefined) return [];
    const correct = own.filter(({ credit }) => credit === 1).length;
    return {
      skillId,
      title,
      asked: own.length,
      correct,
      isMastered: level === "mastered",
      isOnTrack: isOnTrack(skill),
    };
  });
}
