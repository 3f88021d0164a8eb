import { z } from "zod";
import { systemOnly } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { addUsage, Charge } from "./usage.ts";

/** If this never arrives, the reservation stays, which errs on the side of the budget. */
export const settleCall = operation({
  name: "language-models.settleCall",
  summary: "Corrects a reservation by what the call really cost. Only for Lyceum itself.",
  kind: "command",
  input: Charge,
  output: z.object({}),
  policy: systemOnly,
  async handle({ tx, input }) {
    await addUsage(tx, input);
    return {};
  },
});
