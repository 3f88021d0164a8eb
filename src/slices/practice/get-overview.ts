import { z } from "zod";
import { isToldToOthers, seesPrivateRows } from "#kernel/access/view.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { isOnTrack, masteryLevels } from "#slices/skills/api.ts";
import { loadDeck } from "./flashcards/deck.ts";
import { MistakesPlan, planForMistakes } from "./mistakes/mistakes.ts";
import { loadProfile, loadWeek } from "./path/profile.ts";
import { practicesInCourse } from "./policy.ts";
import { loadStudent } from "./questions/student.ts";
import { recentAnswers, slotsFor } from "./rounds/choose-questions.ts";
import { canTestOut, offersPlacement } from "./rounds/plan-round.ts";
import { practicingOf } from "./rounds/rounds.ts";
import { Week } from "./schema.ts";
import { operation } from "./tables.ts";

const PracticeSkill = z
  .object({
    skillId: z.string(),
    title: z.string(),
    moduleTitle: z.string(),
    level: z.enum(masteryLevels),
    isPinned: z.boolean(),
    canTestOut: z.boolean(),
  })
  .meta({ id: "PracticeSkill" });

export const getOverview = operation({
  name: "practice.getOverview",
  summary: "Shows what you can practice in a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z
    .object({
      skills: z
        .array(PracticeSkill)
        .meta({ description: "Those with practice questions, in the order of the outline." }),
      nextRound: z.object({ questions: z.int(), skillTitles: z.array(z.string()) }),
      mistakes: MistakesPlan.nullable().meta({
        description: "Null if no mistake in a quiz or game waits for practice.",
      }),
      offersPlacement: z.boolean(),
      cards: z.object({ total: z.int(), due: z.int(), unseen: z.int() }),
      week: Week.nullable().meta({ description: "In all your courses. Null in a view as someone else." }),
    })
    .meta({ id: "PracticeOverview" }),
  policy: practicesInCourse,
  async handle(context) {
    const practicing = practicingOf(context.db, context);
    const student = await loadStudent(practicing);
    const recent = isToldToOthers(context.actor) ? [] : await recentAnswers(practicing);
    const slots = slotsFor(student, recent, { kind: "practice" });
    const titles = slots.flatMap(({ skillId }) => student.skills.get(skillId)?.title ?? []);
    const isOwn = seesPrivateRows(context.actor);
    const { total, due, unseen } = await loadDeck(practicing, student.catalog, isOwn ? undefined : []);
    return {
      skills: student.learner.skills.flatMap((planned) => {
        const skill = student.skills.get(planned.id);
        if (skill === undefined) return [];
        const { skillId, title, moduleTitle, level } = skill;
        const isOpen = !isOnTrack(skill) && canTestOut(planned);
        return { skillId, title, moduleTitle, level, isPinned: planned.isPinned, canTestOut: isOpen };
      }),
      nextRound: { questions: slots.length, skillTitles: [...new Set(titles)] },
      mistakes: planForMistakes(student, slots),
      offersPlacement: student.isPersonalized && offersPlacement(student.learner),
      cards: { total, due: due.length, unseen: unseen.length },
      week: isOwn ? await loadWeek(practicing, await loadProfile(context.db, practicing.studentId)) : null,
    };
  },
});
