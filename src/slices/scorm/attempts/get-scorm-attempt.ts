import { z } from "zod";
import { changedBy } from "#kernel/declare/actor.ts";
import { opensPackage } from "../policy.ts";
import { packageIdField, partField, ScormValue, Status } from "../schema.ts";
import { operation } from "../tables.ts";
import { findAttempt } from "./attempts.ts";
import { progressOf } from "./progress.ts";

/** Everything that the player gives to a part before it starts. */
export const getScormAttempt = operation({
  name: "scorm.getScormAttempt",
  summary: "Returns where a part of a SCORM package starts, and what it has saved for you.",
  kind: "read",
  input: z.strictObject({ packageId: packageIdField, part: partField }),
  output: z.object({
    address: z
      .string()
      .meta({ description: "Its first page, relative to the address from `openScormPackage`." }),
    launchData: z.string(),
    passingScore: z.number().nullable().meta({ description: "From -1 to 1." }),
    values: z.array(ScormValue),
    given: z.array(ScormValue).meta({ description: "What else the manifest sets, such as a time limit." }),
    status: Status.meta({ description: "Of the try that these values belong to." }),
  }),
  policy: opensPackage,
  async handle({ input, found: { row }, db, actor }) {
    const { part, attempt } = await findAttempt(db, row, changedBy(actor), input.part);
    const { address, launchData, passingScore, given = [] } = part;
    const values: ScormValue[] = attempt?.data ?? [];
    return { address, launchData, passingScore, values, given, status: progressOf(part, values).status };
  },
});
