import { z } from "zod";
import { seesRound } from "../policy.ts";
import { Round, roundIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadRound, toRound } from "./rounds.ts";

/** Like `findReviewRound`, for the links of the home page, the calendar and the gradebook. */
export const getReviewRound = operation({
  name: "reviews.getReviewRound",
  summary: "Returns the settings of a peer review.",
  kind: "read",
  input: z.strictObject({ roundId: roundIdField }),
  output: Round,
  policy: seesRound,
  handle: async ({ found, db }) => toRound(found.row, (await loadRound(db, found.row)).assignment.row),
});
