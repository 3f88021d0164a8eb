import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { zonedAt } from "#base/time-zone.ts";
import { courseIdField, courseTimeZone, isCourseStaff } from "#slices/courses/api.ts";
import { frustratedContentIds } from "#slices/moderation/api.ts";
import { operation } from "../tables.ts";
import type { Db } from "../threads.ts";
import { loadSettings } from "./settings.ts";

const weeksMax = 16;

const counts = {
  posts: z.int().meta({ description: "Threads and replies by students." }),
  frustrated: z.int().meta({ description: "The posts that sound frustrated." }),
  questions: z.int().meta({ description: "Without those that were merged into others." }),
  unanswered: z.int().meta({ description: "The questions that still wait for an answer." }),
};

/** Counts what students wrote, by week and by category. Distress is never counted, because a small number points to a person. */
export const getForumHealth = operation({
  name: "forum.getForumHealth",
  summary: `Shows the mood and the unanswered questions of a forum in the last ${weeksMax} weeks, by week and category.`,
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    weeks: z.array(z.object({ firstDay: z.string(), ...counts }).meta({ id: "ForumWeek" })).meta({
      description: "Periods of seven days, of which the last ends today. They start with the first post.",
    }),
    categories: z.array(
      z
        .object({
          name: z.string().nullable().meta({ description: "Null for threads without one." }),
          ...counts,
        })
        .meta({ id: "ForumCategoryHealth" }),
    ),
  }),
  policy: isCourseStaff,
  async handle({ input: { courseId }, db, now }) {
    const today = zonedAt(exactTime(now), await courseTimeZone(db, courseId)).startOfDay();
    const starts = Array.from({ length: weeksMax }, (_, at) => today.add({ days: 1 - 7 * (weeksMax - at) }));
    const startTimes = starts.map((start) => start.epochMilliseconds);
    const posts = await studentPosts(db, courseId, startTimes[0] ?? exactTime(now));
    const byWeek = Map.groupBy(posts, ({ at }) => startTimes.findLastIndex((start) => start <= at));
    const weeks = starts.map((start, at) => ({
      firstDay: start.toPlainDate().toString(),
      ...tally(byWeek.get(at)),
    }));
    const { categories } = await loadSettings(db, courseId);
    const names = new Map<string | null, string>(
      categories.map(({ categoryId, name }) => [categoryId, name]),
    );
    const byName = Map.groupBy(posts, ({ categoryId }) => names.get(categoryId) ?? null);
    return {
      weeks: posts.length === 0 ? [] : weeks.slice(weeks.findIndex((week) => week.posts > 0)),
      categories: [...names.values(), null]
        .filter((name) => byName.has(name))
        .map((name) => ({ name, ...tally(byName.get(name)) })),
    };
  },
});

interface Post {
  readonly at: number;
  readonly categoryId: string | null;
  readonly isFrustrated: boolean;
  readonly isQuestion: boolean;
  readonly isUnanswered: boolean;
}

function tally(posts: readonly Post[] = []) {
  return {
    posts: posts.length,
    frustrated: posts.filter((post) => post.isFrustrated).length,
    questions: posts.filter((post) => post.isQuestion).length,
    unanswered: posts.filter((post) => post.isUnanswered).length,
  };
}

async function studentPosts(db: Db, courseId: string, since: number): Promise<Post[]> {
  const frustrated = await frustratedContentIds(db, courseId, since);
  const threads = await db
    .selectFrom("threads")
    .select([
      "id",
      "created_at",
      "category_id",
      "kind",
      "state",
      "merged_into",
      "visibility_before_hiding",
      "by_staff",
    ])
    .where("course_id", "=", courseId)
    .where("created_at", ">=", since)
    .execute();
  const replies = await db
    .selectFrom("replies")
    .innerJoin("threads", "threads.id", "replies.thread_id")
    .select(["replies.id", "replies.created_at", "category_id"])
    .where("course_id", "=", courseId)
    .where("replies.created_at", ">=", since)
    .where("author_role", "!=", "staff")
    .execute();
  const post = (row: (typeof replies)[number]): Post => ({
    at: row.created_at,
    categoryId: row.category_id,
    isFrustrated: frustrated.has(row.id),
    isQuestion: false,
    isUnanswered: false,
  });
  return [
    ...threads
      .filter((row) => !row.by_staff)
      .map((row) => {
        const isQuestion =
          row.kind !== "discussion" && row.merged_into === null && row.visibility_before_hiding === null;
        return { ...post(row), isQuestion, isUnanswered: isQuestion && row.state === "open" };
      }),
    ...replies.map(post),
  ];
}
