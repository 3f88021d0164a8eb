import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { idField } from "#slices/courses/api.ts";
import { managesRegistrations } from "../registrations.ts";
import { operation } from "../tables.ts";

export const removePlatform = operation({
  name: "lti.removePlatform",
  summary: "Removes a platform that no course is connected to. People's accounts stay.",
  kind: "command",
  input: z.strictObject({ platformId: idField("the platform") }),
  output: z.object({}),
  policy: managesRegistrations,
  refusals: { platform_in_use: "failed_precondition" },
  async handle({ input: { platformId }, tx }) {
    const contexts = tx.selectFrom("lti_contexts").select("id").where("platform_id", "=", platformId);
    if (await contexts.limit(1).executeTakeFirst())
      throw new Refusal("platform_in_use", "Courses are connected to this platform. Turn it off instead.");
    await tx.deleteFrom("lti_platforms").where("id", "=", platformId).execute();
    return {};
  },
});
