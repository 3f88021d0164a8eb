import { z } from "zod";
import { hasCome } from "#base/time.ts";
import { anyone } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";

/**
 * People without an account get no live updates, so their pages poll. Large groups poll less often, to stay within their
 * network's rate limit.
 */
const hallSize = 100;
const pausesMs = { class: 2_000, hall: 10_000 };

/** This status is all that a waiting person can learn. It names neither them nor the course, and grants no access. */
export const getJoinRequest = operation({
  name: "courses.getJoinRequest",
  summary: "Returns whether you've been admitted yet.",
  kind: "read",
  input: z.strictObject({ requestId: z.uuid().meta({ description: "From `askToJoin`." }) }),
  output: z.object({
    state: z
      .enum(["waiting", "admitted", "closed"])
      .meta({ id: "JoinRequestState", description: "`closed`: it was declined, or has expired." }),
    askAgainMs: z.int().meta({ description: "How long to wait before you ask again." }),
  }),
  policy: anyone,
  async handle({ input: { requestId }, db, now }) {
    const requests = db.selectFrom("join_requests").select(["course_id", "expires_at"]);
    const request = await requests.where("id", "=", requestId).executeTakeFirst();
    if (request !== undefined && !hasCome(request.expires_at, now)) {
      const others = await requests.where("course_id", "=", request.course_id).limit(hallSize).execute();
      return { state: "waiting", askAgainMs: pausesMs[others.length < hallSize ? "class" : "hall"] } as const;
    }
    const admission = db.selectFrom("admissions").select("request_id").where("request_id", "=", requestId);
    return { state: (await admission.executeTakeFirst()) ? "admitted" : "closed", askAgainMs: 0 } as const;
  },
});
