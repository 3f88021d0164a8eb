/** Schools can require single sign-on, so that closing an account at their provider closes it here too. */
import type { Database } from "#engines/store/port.ts";
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Person } from "../schema.ts";

/** Returns the name of the provider that the person with this email address must use, or null. */
export const requiredProvider =
  contributionPoint<(database: Database, email: string) => Promise<string | null>>();

export const requiredProviderRefusals = { provider_required: "forbidden" } as const;

interface Lookup {
  readonly tx: Database;
  readonly slices: Contributors;
}

/** The name of the provider that this person must use, or null. Admins never have to: they must get in when it's down. */
export async function providerRequiredOf(
  { tx, slices }: Lookup,
  person: Pick<Person, "email" | "roles">,
): Promise<string | null> {
  if (person.roles.includes("admin")) return null;
  for (const providerFor of requiredProvider.of(slices)) {
    const name = await providerFor(tx, person.email);
    if (name !== null) return name;
  }
  return null;
}

/** Refuses a password, passkey, invitation or LTI launch from such a person. */
export async function refuseIfProviderRequired(
  lookup: Lookup,
  person: Pick<Person, "email" | "roles">,
): Promise<void> {
  const name = await providerRequiredOf(lookup, person);
  if (name !== null)
    throw new Refusal("provider_required", `Your school requires you to sign in with ${name}.`, {
      kind: "forbidden",
    });
}
