import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { namesOf } from "#slices/identity/api.ts";
import { operation } from "./tables.ts";
import { actorOfToken, managesWebhooks, offersByType } from "./webhooks.ts";

const Webhook = z
  .object({
    webhookId: z.string(),
    url: z.string(),
    eventTypes: z.array(z.string()),
    accessTokenId: z.string(),
    ownerName: z.string().meta({ description: "Whose access token it is." }),
    state: z.enum(["on", "paused", "gone", "gave_up", "token_ended"]).meta({
      description:
        "`gone`: the receiver answered 410. `gave_up`: nothing arrived for 3 days. `token_ended`: it needs another access token.",
    }),
    failingSince: z.int().nullable(),
  })
  .meta({ id: "Webhook" });

const pausedStates = { admin: "paused", gone: "gone", failing: "gave_up" } as const;

/** Not for access tokens, because an address can contain a secret. */
export const listWebhooks = operation({
  name: "webhooks.listWebhooks",
  summary: "Lists the school's webhooks, and the events that they can get.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({
    webhooks: z.array(Webhook),
    events: z.array(
      z.object({
        type: z.string(),
        fields: z.array(z.string()).meta({ description: "The ids in its `data`." }),
        read: z
          .string()
          .meta({ description: "The operation that the access token must be allowed to call." }),
      }),
    ),
  }),
  policy: managesWebhooks,
  async handle({ db, now, slices }) {
    const rows = await db.selectFrom("webhooks").selectAll().orderBy("id").execute();
    const nameOf = await namesOf(
      db,
      rows.map((row) => row.person_id),
    );
    const webhooks: z.output<typeof Webhook>[] = [];
    for (const row of rows) {
      const hasToken = (await actorOfToken(db, row.access_token_id, exactTime(now))) !== null;
      const state = row.paused_because === null ? "on" : pausedStates[row.paused_because];
      webhooks.push({
        webhookId: row.id,
        url: row.url,
        eventTypes: row.event_types,
        accessTokenId: row.access_token_id,
        ownerName: nameOf(row.person_id),
        state: hasToken ? state : "token_ended",
        failingSince: row.failing_since_at,
      });
    }
    const events = [...offersByType(slices)].map(([type, { fields, read }]) => ({
      type,
      fields: [...fields],
      read: read.name,
    }));
    return { webhooks, events };
  },
});
