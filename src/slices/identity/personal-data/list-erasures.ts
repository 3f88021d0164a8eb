import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { Erasure, erasureOfRow } from "./erasures.ts";

/** Lists erasures with their reports, newest first. Includes the latest preview of each. */
export const listErasures = operation({
  name: "identity.listErasures",
  summary: "Lists erasures and their reports, newest first.",
  kind: "read",
  input: z.strictObject({ ...pageFields }),
  output: pageOf(Erasure),
  policy: hasRole("admin"),
  async handle({ input, db }) {
    const select = db.selectFrom("person_erasures").selectAll();
    const page = await pageById(select, input, "newest first");
    const items = [];
    for (const row of page.items) items.push(await erasureOfRow(db, row));
    return { ...page, items };
  },
});
