/** Checks the limits for a new access token, so that a typo doesn't make it useless. */
import type { Kysely } from "kysely";
import { decideOperation } from "#kernel/access/view.ts";
import type { TokenLimits } from "#kernel/declare/actor.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { PrepareContext } from "#kernel/declare/operation.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { actsOfKind } from "#kernel/declare/things.ts";
import type { IdentityTables } from "../tables.ts";

type Context = Pick<
  PrepareContext<IdentityTables, TokenLimits>,
  "input" | "actor" | "now" | "read" | "services"
>;

/** Refuses unknown areas, and courses that the person can't see. */
export async function requireKnownLimits({ input, actor, now, read, services }: Context): Promise<void> {
  const { slices } = services;
  const areas = slices.map(({ name }) => name);
  for (const [at, area] of input.areas.entries())
    if (!areas.includes(area))
      throw invalidField(
        `areas.${at}`,
        `There is no area named ${area}. The areas are: ${areas.join(", ")}.`,
      );
  if (input.courseIds.length === 0) return;
  await read(async (db) => {
    for (const [at, id] of input.courseIds.entries())
      if (!(await seesCourse(db, slices, { id, actor, now })))
        throw invalidField(`courseIds.${at}`, "There is no course with this id, or you can't see it.");
  });
}

async function seesCourse(
  database: Kysely<IdentityTables>,
  slices: readonly Slice[],
  { id, actor, now }: Pick<Context, "actor" | "now"> & { readonly id: string },
): Promise<boolean> {
  const see = actsOfKind(slices, "course").find(({ act }) => act === "see");
  if (see === undefined) return false;
  const input = see.input({ id, personId: "" });
  return (await decideOperation(see.operation, { actor, input, database, now, slices })).allowed;
}
