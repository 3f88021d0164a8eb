import { z } from "zod";
import { present } from "#base/assert.ts";
import { changedBy } from "#slices/courses/api.ts";
import { reopenRequest, seenRequestFields } from "#slices/grading/api.ts";
import { gradesRegradeRequest } from "../grading/grading-policy.ts";
import { RegradeRequest } from "../grading/grading-schema.ts";
import { operation } from "../tables.ts";
import { regradeRequestsForGraders } from "./regrade-request.ts";

/** Lets a student request a regrade again for the same release, even after the deadline. */
export const reopenRegradeRequest = operation({
  name: "assignments.reopenRegradeRequest",
  summary: "Lets a student request another regrade after an answer.",
  kind: "command",
  assistantsMay: "give grades",
  input: z.strictObject(seenRequestFields),
  output: RegradeRequest,
  policy: gradesRegradeRequest,
  refusals: { stale_version: "conflict", regrade_request_open: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now, slices }) {
    const updated = await reopenRequest({ tx, now, by: changedBy(actor) }, row, input.version);
    return present(
      (await regradeRequestsForGraders({ database: tx, slices }, [updated]))[0],
      "one row makes one regrade request",
    );
  },
});
