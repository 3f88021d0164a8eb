import { z } from "zod";
import { cutPage, offsetOf, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { idField } from "#slices/courses/api.ts";
import { inspectsWebsite } from "../policy.ts";
import { VisitOutcome, VisitReason, websiteIdField } from "../schema.ts";
import { operation } from "../tables.ts";

const WebsiteVisit = z
  .object({
    url: z.string(),
    reason: VisitReason.nullable(),
    detail: z
      .string()
      .meta({ description: "An HTTP status, a host, or a duplicate's original. Can be empty." }),
  })
  .meta({ id: "WebsiteVisit" });

/** The list is empty if the run belongs to another website. */
export const listRunVisits = operation({
  name: "websites.listRunVisits",
  summary: "Lists the addresses that had one outcome in a run, and why.",
  kind: "read",
  input: z.strictObject({
    websiteId: websiteIdField,
    runId: idField("the run"),
    outcome: VisitOutcome,
    ...pageFields,
  }),
  output: pageOf(WebsiteVisit),
  policy: inspectsWebsite,
  async handle({ db, input }) {
    const runs = db.selectFrom("website_runs").select("id").where("website_id", "=", input.websiteId);
    const visits = await db
      .selectFrom("website_visits")
      .select(["position", "url", "reason", "detail"])
      .where("run_id", "=", input.runId)
      .where("run_id", "in", runs)
      .where("outcome", "=", input.outcome)
      .where("position", ">=", offsetOf(input))
      .orderBy("position")
      .limit(input.limit + 1)
      .execute();
    return cutPage(
      visits,
      input.limit,
      ({ position }) => [position + 1],
      ({ url, reason, detail }) => ({ url, reason, detail }),
    );
  },
});
