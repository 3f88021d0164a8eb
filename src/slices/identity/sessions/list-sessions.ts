import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { signedInPerson } from "../policy.ts";
import { Session } from "../schema.ts";
import { operation } from "../tables.ts";
import { sessionOfRow } from "./sessions.ts";

/** Lists your open sessions, newest first. */
export const listSessions = operation({
  name: "identity.listSessions",
  summary: "Lists where you are signed in.",
  kind: "read",
  input: z.strictObject(pageFields),
  output: pageOf(
    Session.extend({
      isCurrent: z.boolean().meta({ description: "Whether this is the session making the request." }),
    }).meta({
      id: "ListedSession",
    }),
  ),
  policy: signedInPerson,
  underView: "closed",
  examples: [{ summary: "My sessions", input: {} }],
  async handle({ input, actor, db, now }) {
    const { personId, sessionId } = personOf(actor);
    const select = db
      .selectFrom("sessions")
      .selectAll()
      .where("person_id", "=", personId)
      .where("revoked_at", "is", null)
      .where("expires_at", ">", exactTime(now));
    const page = await pageById(select, input, "newest first");
    const items = page.items.map((row) => ({ ...sessionOfRow(row), isCurrent: row.id === sessionId }));
    return { ...page, items };
  },
});
