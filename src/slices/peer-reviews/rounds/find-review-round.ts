import { z } from "zod";
import { assignmentIdField, seesAssignment } from "#slices/assignments/api.ts";
import { teaches } from "#slices/courses/api.ts";
import { Round } from "../schema.ts";
import { operation } from "../tables.ts";
import { roundsWith, toRound } from "./rounds.ts";

/** Students only find a round that is turned on. */
export const findReviewRound = operation({
  name: "reviews.findReviewRound",
  summary: "Returns the peer review of an assignment, if it has one.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z.object({ round: Round.nullable() }),
  policy: seesAssignment,
  async handle({ input, found: { access }, db }) {
    const [round] = await roundsWith(db, "assignment_id", [input.assignmentId]);
    return {
      round:
        round !== undefined && (round.published || teaches(access))
          ? toRound(round, round.assignment.row)
          : null,
    };
  },
});
