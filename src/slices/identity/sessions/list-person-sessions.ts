import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { idField, Session } from "../schema.ts";
import { operation } from "../tables.ts";
import { sessionOfRow } from "./sessions.ts";

/** Lists a person's open sessions, newest first. For admins, for example after a laptop was stolen. */
export const listPersonSessions = operation({
  name: "identity.listPersonSessions",
  summary: "Lists where a person is signed in. Admins only.",
  kind: "read",
  input: z.strictObject({ ...pageFields, personId: idField }),
  output: pageOf(Session),
  policy: hasRole("admin"),
  async handle({ input, db, now }) {
    const select = db
      .selectFrom("sessions")
      .selectAll()
      .where("person_id", "=", input.personId)
      .where("revoked_at", "is", null)
      .where("expires_at", ">", exactTime(now));
    const page = await pageById(select, input, "newest first");
    return { ...page, items: page.items.map(sessionOfRow) };
  },
});
