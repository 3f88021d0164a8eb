import { z } from "zod";
import { operation } from "../tables.ts";
import { deleteIntervention } from "./interventions.ts";
import { isStaffOfIntervention } from "./policy.ts";
import { interventionIdField } from "./schema.ts";

/** Deletes an intervention with its message. Emails that were sent only have the subject line, and a pin stays. */
export const removeIntervention = operation({
  name: "progress.removeIntervention",
  summary: "Deletes an intervention. If it was a message, students can no longer open it.",
  kind: "command",
  input: z.strictObject({ interventionId: interventionIdField }),
  output: z.object({}),
  policy: isStaffOfIntervention,
  async handle({ input, tx }) {
    await deleteIntervention(tx, input.interventionId);
    return {};
  },
});
