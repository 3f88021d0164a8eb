/** Stores responses, and decides when they may be read. */
import type { Kysely } from "kysely";
import type { Step } from "#kernel/declare/step.ts";
import { responsesMin } from "#shared/anonymous-survey.ts";
import type { SurveyRow, SurveysTables } from "./tables.ts";

type Db = Kysely<SurveysTables>;

/** Anonymous responses stay when their author is erased: no one knows which to delete. */
export async function countResponses(
  db: Db,
  { id, anonymous }: Pick<SurveyRow, "id" | "anonymous">,
): Promise<number> {
  const { count } = await db
    .selectFrom(anonymous ? "survey_ballots" : "survey_participants")
    .select(({ fn }) => fn.countAll().as("count"))
    .where("survey_id", "=", id)
    .executeTakeFirstOrThrow();
  return Number(count);
}

/**
 * Staff can see who has just taken part, so two versions of anonymous results would give away that student's answers.
 * There is only ever one version: it's sealed until the survey has ended, and once it's shown, the survey can't reopen.
 */
export function resultsState(
  { anonymous, ended_at }: SurveyRow,
  count: number,
): "shown" | "sealed" | "not_enough" {
  if (!anonymous) return "shown";
  if (count < responsesMin) return "not_enough";
  return ended_at !== null ? "shown" : "sealed";
}

/**
 * Puts an anonymous response in a random position, and moves the one that was there to the end. This is the inside-out
 * Fisher–Yates shuffle: every order of positions is equally likely, whatever the order of participants.
 */
export async function addBallot(
  { tx, random }: Step<SurveysTables>,
  survey: SurveyRow,
  answers: string[][],
): Promise<void> {
  const end = await countResponses(tx, survey);
  const chosen = { survey_id: survey.id, position: Buffer.from(random(6)).readUIntBE(0, 6) % (end + 1) };
  const moved = await tx
    .selectFrom("survey_ballots")
    .select("answers")
    .where((row) => row.and(chosen))
    .executeTakeFirst();
  await tx
    .insertInto("survey_ballots")
    .values({ ...chosen, position: end, answers: moved?.answers ?? answers })
    .execute();
  await tx
    .updateTable("survey_ballots")
    .set({ answers })
    .where((row) => row.and(chosen))
    .execute();
}
