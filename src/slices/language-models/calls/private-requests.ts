/**
 * Decides what admins learn about the tutor's requests. A name isn't needed to identify an author: the time can be
 * matched with who was online, and the course can have only one student.
 */
import type { Kysely } from "kysely";
import { uuidv7 } from "#base/ids.ts";
import type { Random } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import type { LanguageModelsTables, ModelRequestsTable } from "../tables.ts";

/** The requests of other features come from instructors' jobs, which admins can see anyway. */
const privatePurpose = "tutor";
/** A request could be from any of this many people (k-anonymity; Sweeney, 2002). */
const crowdMin = 3;

type Request = Pick<ModelRequestsTable, "purpose" | "sent_at" | "course_id" | "person_id">;

/** Whether the request is part of someone's conversation. */
export function isPrivateRequest({ purpose }: Pick<Request, "purpose">): boolean {
  return purpose === privatePurpose;
}

/** The start of the day, in UTC. */
export function startOfDay(at: number): number {
  return at - (at % dayMs);
}

/** The time and id to store for a private request. Neither tells when on that day it was sent, or in which order. */
export function blurredTime(now: number, random: Random): Pick<ModelRequestsTable, "id" | "sent_at"> {
  return { id: uuidv7(startOfDay(now), random), sent_at: startOfDay(now) };
}

/**
 * Returns a test for whether a request's course and text can be shown. For a private one, its day must be over, or the
 * moment at which it appears would tell its time. And enough people must have asked in its course. That goes for
 * the reader's own requests too, because an admin can make anyone's requests their own by merging or taking the account.
 */
export async function loadVisibility(
  db: Kysely<LanguageModelsTables>,
  requests: readonly Request[],
  { now, readerId }: { readonly now: number; readonly readerId: string },
): Promise<(request: Request) => boolean> {
  const today = startOfDay(now);
  const courseIds = [...new Set(requests.filter(isPrivateRequest).map((request) => request.course_id))];
  const crowds =
    courseIds.length === 0
      ? []
      : await db
          .selectFrom("language_model_requests")
          .select("course_id")
          .where("course_id", "in", courseIds)
          .where("purpose", "=", privatePurpose)
          .where("sent_at", "<", today)
          .where("person_id", "!=", readerId)
          .groupBy("course_id")
          .having(({ fn }) => fn.count("person_id").distinct(), ">=", crowdMin)
          .execute();
  return (request) =>
    !isPrivateRequest(request) ||
    (request.sent_at < today && crowds.some(({ course_id }) => course_id === request.course_id));
}
