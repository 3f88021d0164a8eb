import type { Kysely } from "kysely";
import { z } from "zod";
import { exactTime } from "#base/time.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { coursesTakenBy, enrollmentIn } from "#slices/courses/api.ts";
import { interestsOf } from "#slices/practice/api.ts";
import { isPersonalized } from "#slices/skills/api.ts";
import { ofCatalog, signalsOfOthers } from "../item-use.ts";
import { recommend } from "../ranking/recommend.ts";
import { contentSignals, type Signal } from "../ranking/signals.ts";
import { CatalogCourse, isPersonalizedField, limitField, RecommendationReason } from "../schema.ts";
import { operation, type RecommendationsTables } from "../tables.ts";
import { describeCourse, listedCourses } from "./catalog.ts";

/** How many extra courses to rank, because courses that the person teaches or has left are only filtered out after ranking. */
const spare = 20;

const sourceOf = ({ courseId }: { readonly courseId: string }) => ({ kind: "course", sourceId: courseId });

/** Recommends courses of the catalog that you haven't taken in any term. */
export const listRecommendedCourses = operation({
  name: "recommendations.listRecommendedCourses",
  summary: "Recommends courses from the catalog, each with its reason.",
  kind: "read",
  priority: "low",
  input: z.strictObject({ limit: limitField(3) }),
  output: z.object({
    items: z.array(CatalogCourse.extend({ reason: RecommendationReason }).meta({ id: "RecommendedCourse" })),
    isPersonalized: isPersonalizedField,
  }),
  policy: signedIn,
  // The reasons show a person's interests.
  underView: "closed",
  async prepare(context) {
    const { candidates, recent, interests } = await context.read((db) =>
      situationOf(db, context.actor, context.now),
    );
    return contentSignals(context, { recent, interests, sources: candidates.map(sourceOf) });
  },
  async handle({ input: { limit }, actor, db, now, facts: byContent }) {
    const { personId } = personOf(actor);
    const { candidates, recent, isPersonal } = await situationOf(db, actor, exactTime(now));
    const byCourse = (signal: Signal): Signal => ({
      ...signal,
      scores: new Map(candidates.map(({ courseId, codeKey }) => [courseId, signal.scores.get(codeKey) ?? 0])),
    });
    const signals = [
      ...(isPersonal ? byContent : []),
      ...(await signalsOfOthers(db, ofCatalog, recent)).map(byCourse),
    ];
    const byId = new Map(candidates.map((course) => [course.courseId, course]));
    const items = new Map<string, CatalogCourse & { reason: RecommendationReason }>();
    for (const { id, reason } of recommend([...byId.keys()], signals, limit + spare)) {
      const course = byId.get(id);
      if (items.size === limit) break;
      if (course === undefined || items.has(course.codeKey) || (await enrollmentIn(db, id, personId)))
        continue;
      items.set(course.codeKey, { ...(await describeCourse(db, course, personId)), reason });
    }
    return { items: [...items.values()], isPersonalized: isPersonal };
  },
});

async function situationOf(db: Kysely<RecommendationsTables>, actor: Actor, now: number) {
  const { personId } = personOf(actor);
  const isPersonal = await isPersonalized(db, personId);
  const taken = await coursesTakenBy(db, [personId]);
  const takenCodes = new Set(taken.map(({ codeKey }) => codeKey));
  const seeds = taken.map((course) => ({
    id: course.codeKey,
    title: course.title,
    source: sourceOf(course),
  }));
  return {
    isPersonal,
    candidates: (await listedCourses(db, now)).filter(({ codeKey }) => !takenCodes.has(codeKey)),
    recent: isPersonal ? seeds.toReversed() : [],
    interests: isPersonal ? await interestsOf(db, actor) : [],
  };
}
