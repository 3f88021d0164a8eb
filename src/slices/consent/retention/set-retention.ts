/** How admins see, preview and change retention periods. */

import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { managesPrivacy, seesPrivacy } from "../policy.ts";
import { previewCountMax, timeField } from "../schema.ts";
import { operation } from "../tables.ts";
import { periodFields, periodOf, planPeriod } from "./periods.ts";
import { retentionRules } from "./rule.ts";

const RetentionPeriod = z
  .object({
    kind: z.string(),
    days: z.int().nullable().meta({ description: "Null for no limit." }),
    startsAt: timeField
      .nullable()
      .meta({ description: "When a shorter period begins, if it's still waiting." }),
    currentDays: z.int().nullable().meta({ description: "What applies until then." }),
    daysMin: z.int(),
    daysMax: z.int().nullable().meta({ description: "Also the default." }),
  })
  .meta({ id: "RetentionPeriod" });

export const listRetentionPeriods = operation({
  name: "consent.listRetentionPeriods",
  summary: "Lists how long the school keeps each kind of record.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ periods: z.array(RetentionPeriod) }),
  policy: seesPrivacy,
  handle: async ({ db, slices, now }) => ({
    periods: await gather(retentionRules.of(slices), async (rule) => [
      {
        kind: rule.kind,
        daysMin: rule.daysMin,
        daysMax: rule.daysMax,
        ...(await periodOf(db, rule, exactTime(now))),
      },
    ]),
  }),
});

export const previewRetention = operation({
  name: "consent.previewRetention",
  summary: "Counts the records that a new retention period would delete. Changes nothing.",
  kind: "read",
  input: z.strictObject(periodFields),
  output: z.object({
    isShorter: z.boolean(),
    startsAt: timeField,
    count: z
      .int()
      .meta({ description: `How many are deleted when it begins, counted up to ${previewCountMax}.` }),
    isCapped: z.boolean().meta({ description: "Whether there may be more than that." }),
  }),
  clockFields: ["startsAt"],
  policy: seesPrivacy,
  async handle(context) {
    const { isShorter, startsAt, count } = await planPeriod(
      context.db,
      { ...context, now: exactTime(context.now) },
      context.input,
    );
    return { isShorter, startsAt, count, isCapped: count === previewCountMax };
  },
});

/** A longer period applies immediately. A shorter one waits for a day, so that a mistake can be undone. */
export const setRetention = operation({
  name: "consent.setRetention",
  summary: "Sets how long the school keeps a kind of record. Preview a shorter period first.",
  kind: "command",
  input: z.strictObject({
    ...periodFields,
    confirmCount: z.int().min(0).default(0).meta({ description: "The `count` from `previewRetention`." }),
  }),
  output: z.object({ startsAt: timeField }),
  policy: managesPrivacy,
  refusals: { not_previewed: "failed_precondition" },
  async handle(context) {
    const { input, tx } = context;
    const { days, currentDays, startsAt, count } = await planPeriod(tx, context, input);
    if (count > input.confirmCount)
      throw new Refusal("not_previewed", "This would delete more than you confirmed. Preview it again.");
    const period = { days, starts_at: startsAt, previous_days: currentDays };
    await tx
      .insertInto("retention_periods")
      .values({ kind: input.kind, ...period })
      .onConflict((conflict) => conflict.column("kind").doUpdateSet(period))
      .execute();
    return { startsAt };
  },
});
