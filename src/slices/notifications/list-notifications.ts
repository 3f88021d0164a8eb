import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { describe } from "./describe.ts";
import { kindNames } from "./kinds.ts";
import { Notification } from "./schema.ts";
import { selectNotifications } from "./select-notifications.ts";
import { operation } from "./tables.ts";

/** Lists your notifications, newest first. If you can no longer see the subject, the title is missing. */
export const listNotifications = operation({
  name: "notifications.listNotifications",
  summary: "Lists your notifications, newest first.",
  kind: "read",
  input: z.strictObject({
    unread: z.boolean().default(false).meta({ description: "Return only unread notifications." }),
    ...pageFields,
  }),
  output: pageOf(Notification),
  policy: signedIn,
  async handle({ input, actor, db, now, slices }) {
    const reader = { personId: personOf(actor).personId, actor };
    let select = (await selectNotifications(db, slices, reader))
      .selectAll()
      .where("kind", "in", kindNames(slices));
    if (input.unread) select = select.where("read_at", "is", null);
    const page = await pageById(select, input, "newest first");
    return {
      items: await describe({ database: db, actor, now }, slices, page.items),
      nextCursor: page.nextCursor,
    };
  },
});
