import { z } from "zod";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { isPersonalized } from "./opt-outs.ts";

export const getPersonalization = operation({
  name: "skills.getPersonalization",
  summary: "Says whether practice and recommendations adapt to what you do.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ isOn: z.boolean() }),
  policy: signedIn,
  underView: "closed",
  handle: async ({ db, actor }) => ({ isOn: await isPersonalized(db, personOf(actor).personId) }),
});
