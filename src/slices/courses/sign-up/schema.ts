/** The fields and limits of signing up with a join code. */
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { peoplePerCallMax } from "#shared/people-per-call.ts";

/** How long someone can wait to be admitted. */
export const joinRequestMs = 7 * dayMs;
export const waitingPerCourseMax = 1_000;
/** Enough for a lecture hall on one network, but low enough that one network can't fill the course's whole waiting list. */
export const waitingPerNetworkMax = 500;

export const codeOrLinkField = z.string().min(1).max(300).meta({
  description:
    "The course's join code, or a link for its students. Case, spaces and hyphens in a code don't matter.",
});

export const requestIdsField = z
  .array(z.uuid())
  .min(1)
  .max(peoplePerCallMax)
  .meta({ description: "Ids from `listJoinRequests`." });
