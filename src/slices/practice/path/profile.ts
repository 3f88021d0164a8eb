/** What a person said in the onboarding, and how much they have practiced this week. */
import { hasCome, startOfToday } from "#base/time.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { seesPrivateRows } from "#kernel/access/view.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { cardMs } from "../flashcards/deck.ts";
import type { Practicing } from "../questions/catalog.ts";
import type { Profile, Week } from "../schema.ts";
import type { PracticeTables } from "../tables.ts";

/** Null until the person has finished or skipped the onboarding. */
export async function loadProfile(database: Database, personId: string): Promise<Profile | null> {
  const row = await tablesOf<PracticeTables>(database)
    .selectFrom("learner_profiles")
    .selectAll()
    .where("person_id", "=", personId)
    .executeTakeFirst();
  if (row === undefined) return null;
  return { goal: row.goal, interests: row.interests, minutesPerWeek: row.minutes_per_week };
}

/** The topics that a person said they're interested in, in their own words. None while their data is locked. */
export async function interestsOf(database: Database, actor: Actor): Promise<string[]> {
  if (!seesPrivateRows(actor)) return [];
  return (await loadProfile(database, personOf(actor).personId))?.interests ?? [];
}

/** The last 7 days, not the calendar week: nothing drops to zero on Monday, and there is no streak to lose. */
export async function loadWeek(
  { db, studentId, now }: Pick<Practicing, "db" | "studentId" | "now">,
  profile: Profile | null,
): Promise<Week> {
  const since = startOfToday(now) - 7 * dayMs;
  const isRecent = (at: number | null) => at !== null && !hasCome(at + 7 * dayMs, now);
  const answers = await db
    .selectFrom("practice_answers")
    .select(["answered_at", "duration_ms"])
    .where("person_id", "=", studentId)
    .where("answered_at", ">", since)
    .execute();
  const cards = await db
    .selectFrom("practice_cards")
    .select("reviewed_at")
    .where("person_id", "=", studentId)
    .where("reviewed_at", ">", since)
    .execute();
  const ms =
    answers.filter((row) => isRecent(row.answered_at)).reduce((sum, row) => sum + (row.duration_ms ?? 0), 0) +
    cards.filter((row) => isRecent(row.reviewed_at)).length * cardMs;
  return { minutes: Math.ceil(ms / minuteMs), goalMinutes: profile?.minutesPerWeek ?? null };
}
