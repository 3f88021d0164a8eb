import { z } from "zod";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { Profile } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadProfile } from "./profile.ts";

export const getProfile = operation({
  name: "practice.getProfile",
  summary: "Gets your goal, interests and time per week.",
  kind: "read",
  underView: "closed",
  input: z.strictObject({}),
  output: z.object({
    profile: Profile.nullable().meta({ description: "Null until you've set or skipped them." }),
  }),
  policy: signedIn,
  handle: async ({ db, actor }) => ({ profile: await loadProfile(db, personOf(actor).personId) }),
});
