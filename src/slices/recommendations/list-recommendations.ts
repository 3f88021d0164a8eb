import type { Kysely } from "kysely";
import { z } from "zod";
import { isToldToOthers } from "#kernel/access/view.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { courseIdField, coursePolicy, only, studies } from "#slices/courses/api.ts";
import { interestsOf, practiceRulesOf } from "#slices/practice/api.ts";
import { allowedSources } from "#slices/search/api.ts";
import {
  isOnTrack,
  isPersonalized,
  masteryOfStudent,
  notStarted,
  type Skill,
  skillsOfStudent,
} from "#slices/skills/api.ts";
import { type CourseItem, itemsOfStudent, type StudentInCourse } from "./course-items.ts";
import { signalsOfOthers } from "./item-use.ts";
import { recommend } from "./ranking/recommend.ts";
import { contentSignals, nextSignal, type Signal, skillSignal } from "./ranking/signals.ts";
import { isPersonalizedField, limitField, Recommendation } from "./schema.ts";
import { operation, type RecommendationsTables } from "./tables.ts";

/**
 * Recommends what a student hasn't opened yet, and what teaches a skill that they need. Content is compared before the
 * snapshot, and what the student may see is decided again on it.
 */
export const listRecommendations = operation({
  name: "recommendations.listRecommendations",
  summary: "Recommends materials, videos and practice quizzes in one of your courses, each with its reason.",
  kind: "read",
  priority: "low",
  input: z.strictObject({ courseId: courseIdField, limit: limitField(6) }),
  output: z.object({ items: z.array(Recommendation), isPersonalized: isPersonalizedField }),
  policy: coursePolicy("is a student of the course", only(studies, "Only students get recommendations.")),
  async prepare(context) {
    const { input, actor, now, slices, read } = context;
    const student = { actor: personOf(actor), courseId: input.courseId, slices, now };
    const { items, interests } = await read(async (db) =>
      (await usesPersonalData(db, student))
        ? {
            items: await itemsOfStudent(db, student),
            interests: await interestsOf(db, actor),
          }
        : { items: [], interests: [] },
    );
    const allowed = await allowedSources(
      context,
      items.map(({ kind, id }) => ({ kind, sourceId: id })),
    );
    const sources = new Map(allowed.map((source) => [source.sourceId, source]));
    return contentSignals(context, {
      interests,
      recent: latestFirst(items).flatMap(({ id, title }) => {
        const source = sources.get(id);
        return source === undefined ? [] : [{ id, title, source }];
      }),
      sources: items.flatMap(({ id, usedAt }) => (usedAt === null ? (sources.get(id) ?? []) : [])),
    });
  },
  async handle({ input: { courseId, limit }, actor, db, now, slices, facts: byContent }) {
    const student = { actor: personOf(actor), courseId, slices, now };
    const isPersonal = await usesPersonalData(db, student);
    const items = await itemsOfStudent(db, student);
    const recent = isPersonal ? latestFirst(items) : [];
    const used = new Set(recent.map(({ id }) => id));
    const { bySkill, excluded } = await skillSignals(db, student, isPersonal);
    const outline = items.map(({ id }) => id).filter((id) => !excluded.has(id));
    const others = [
      ...(isPersonal ? byContent : []),
      ...(await signalsOfOthers(db, courseId, recent)),
      nextSignal(outline, recent[0]?.id, used),
    ];
    // A material that the student has already opened is only recommended again if it teaches a pinned or weak skill.
    const signals = [...bySkill, ...others.map((signal) => without(signal, used))];
    const byId = new Map(items.map(({ usedAt: _, ...item }) => [item.id, item]));
    return {
      items: recommend(outline, signals, limit).flatMap(({ id, reason }) => {
        const item = byId.get(id);
        return item === undefined ? [] : [{ ...item, reason }];
      }),
      isPersonalized: isPersonal,
    };
  },
});

type Db = Kysely<RecommendationsTables>;

/** People who view the course as a student must not learn that student's interests. */
async function usesPersonalData(db: Db, { actor }: StudentInCourse): Promise<boolean> {
  return actor.view === undefined && (await isPersonalized(db, actor.personId));
}

function without(signal: Signal, ids: ReadonlySet<string>): Signal {
  return { ...signal, scores: new Map([...signal.scores].filter(([id]) => !ids.has(id))) };
}

function latestFirst(items: readonly CourseItem[]): CourseItem[] {
  return items
    .filter(({ usedAt }) => usedAt !== null)
    .sort((one, other) => (other.usedAt ?? 0) - (one.usedAt ?? 0));
}

/** The materials that teach pinned and weak skills. `excluded` also has those that only teach excluded skills. */
async function skillSignals(db: Db, { actor, courseId, slices, now }: StudentInCourse, isPersonal: boolean) {
  const rules = await practiceRulesOf(db, courseId);
  const question = { slices, courseId, studentId: actor.personId, now, isForGraders: isToldToOthers(actor) };
  const skills = isPersonal
    ? (await masteryOfStudent(db, question)).skills
    : (await skillsOfStudent(db, question)).map((skill) => ({ ...skill, ...notStarted }));
  const materialsOf = ({ sources }: Skill) => sources.map(({ materialId }) => materialId);
  const wanted = skills.filter(({ skillId }) => !rules.excluded.has(skillId));
  const unwanted = new Set(skills.flatMap(materialsOf)).difference(new Set(wanted.flatMap(materialsOf)));
  const bySkill = wanted.flatMap((skill): Signal[] => {
    const isPinned = rules.pinned.has(skill.skillId) && !isOnTrack(skill);
    if (!isPinned && skill.level !== "needs_practice") return [];
    return [skillSignal(isPinned ? "pinned" : "weak_skill", skill.title, materialsOf(skill))];
  });
  return { bySkill, excluded: unwanted.union(rules.excluded) };
}
