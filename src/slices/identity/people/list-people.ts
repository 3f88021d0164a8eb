import { sql } from "kysely";
import { z } from "zod";
import { foldText } from "#base/folding.ts";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { nameLengthMax, Person, roleField } from "../schema.ts";
import { operation } from "../tables.ts";
import { withRoles } from "./people.ts";

/** Lists the matching people of the school by name. */
export const listPeople = operation({
  name: "identity.listPeople",
  summary: "Lists the school's people by name. Admins only.",
  kind: "read",
  input: z.strictObject({
    ...pageFields,
    search: z
      .string()
      .max(nameLengthMax)
      .optional()
      .meta({ description: "Part of a name or email address. Case and accents don't matter." }),
    role: roleField.optional(),
    active: z.boolean().optional(),
    merged: z.boolean().optional().meta({
      description: "Return only accounts that were merged into others. By default, they are left out.",
    }),
    signIn: z.enum(["invited", "password_only", "two_step"]).optional().meta({
      id: "SignInFilter",
      description:
        "Filter by sign-in: people who haven't joined yet, who use only a password, or who have two-step sign-in.",
    }),
  }),
  output: pageOf(Person),
  policy: hasRole("admin"),
  examples: [
    { summary: "Everyone", input: {} },
    { summary: "Admins without two-step sign-in", input: { role: "admin", signIn: "password_only" } },
    { summary: "Instructors called Zoë", input: { search: "zoe", role: "instructor" } },
  ],
  async handle({ input, db }) {
    let select = db
      .selectFrom("people")
      .selectAll()
      .where("merged_into", input.merged === true ? "is not" : "is", null);
    if (input.active !== undefined) select = select.where("active", "=", input.active);
    const { role } = input;
    if (role !== undefined)
      select = select.where("id", "in", (sub) =>
        sub.selectFrom("person_roles").select("person_id").where("role", "=", role),
      );
    if (input.signIn !== undefined) {
      select = select.where("password_hash", input.signIn === "invited" ? "is" : "is not", null);
      if (input.signIn !== "invited")
        select = select.where((each) => {
          const has = each.or([
            each("id", "in", (sub) =>
              sub.selectFrom("totp_enrollments").select("person_id").where("confirmed_at", "is not", null),
            ),
            each("id", "in", (sub) => sub.selectFrom("passkeys").select("person_id")),
          ]);
          return input.signIn === "two_step" ? has : each.not(has);
        });
    }
    if (input.search !== undefined) {
      const pattern = `%${foldText(input.search).replaceAll(/[\\%_]/g, "\\$&")}%`;
      select = select.where(sql<boolean>`search_key like ${pattern} escape '\\'`);
    }
    if (input.cursor !== undefined) {
      const [nameKey, id] = decodeCursor(input.cursor, ["text", "text"]);
      select = select.where((each) =>
        each.or([
          each("name_key", ">", String(nameKey)),
          each.and([each("name_key", "=", String(nameKey)), each("id", ">", String(id))]),
        ]),
      );
    }
    const rows = await select
      .orderBy("name_key")
      .orderBy("id")
      .limit(input.limit + 1)
      .execute();
    const page = cutPage(
      rows,
      input.limit,
      (row) => [row.name_key, row.id],
      (row) => row,
    );
    return { items: await withRoles(db, page.items), nextCursor: page.nextCursor };
  },
});
