import { z } from "zod";
import { present } from "#base/assert.ts";
import { versionField } from "#slices/courses/api.ts";
import { requireAnswered } from "#slices/grading/api.ts";
import {
  gradesRegradeRequest,
  regradeRequestIdField,
  regradeRequestRows,
} from "../grading/grading-policy.ts";
import { RegradeRequest } from "../grading/grading-schema.ts";
import { operation } from "../tables.ts";
import { regradeRequestsForGraders } from "./regrade-request.ts";

/** Lets a student request a regrade again for the same release, even after the deadline. */
export const reopenRegradeRequest = operation({
  name: "assignments.reopenRegradeRequest",
  summary: "Lets a student request another regrade after an answer.",
  kind: "command",
  input: z.strictObject({
    regradeRequestId: regradeRequestIdField,
    version: versionField("the regrade request"),
  }),
  output: RegradeRequest,
  policy: gradesRegradeRequest,
  refusals: { stale_version: "conflict", regrade_request_open: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now }) {
    await regradeRequestRows.requireVersion(tx, row, input.version);
    requireAnswered(row);
    const updated = await regradeRequestRows.update({ tx, actor, now }, row, { reopened: true });
    return present((await regradeRequestsForGraders(tx, [updated]))[0], "one row makes one regrade request");
  },
});
