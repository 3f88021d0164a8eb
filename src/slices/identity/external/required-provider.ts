/** Schools can require single sign-on, so that closing an account at their provider closes it here too. */
import type { Database } from "#engines/store/port.ts";
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Person } from "../schema.ts";

/** Returns the name of the provider that the person with this email address must use, or null. */
export const requiredProvider =
  contributionPoint<(database: Database, email: string) => Promise<string | null>>();

export const requiredProviderRefusals = { provider_required: "forbidden" } as const;

/** Refuses a password, passkey or invitation from such a person. Never from admins, who must get in when it's down. */
export async function refuseIfProviderRequired(
  { tx, slices }: { readonly tx: Database; readonly slices: Contributors },
  person: Pick<Person, "email" | "roles">,
): Promise<void> {
  if (person.roles.includes("admin")) return;
  for (const providerFor of await requiredProvider.ready(tx, slices)) {
    const name = await providerFor(tx, person.email);
    if (name !== null)
      throw new Refusal("provider_required", `Your school requires you to sign in with ${name}.`, {
        kind: "forbidden",
      });
  }
}
