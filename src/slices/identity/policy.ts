/** Who may do what with accounts and sessions. */

import { withPersonFact } from "#kernel/access/explain-policy.ts";
import type { SchoolRole, SessionScope } from "#kernel/declare/actor.ts";
import { allowIf, notByToken, signedInPolicy } from "#kernel/declare/policy.ts";

/** The school-wide roles that a session with this scope may use. */
export function rolesInScope(roles: readonly SchoolRole[], scope: SessionScope): readonly SchoolRole[] {
  switch (scope) {
    case "full":
      return roles;
    case "launch":
      return roles.filter((role) => role !== "admin");
    case "student":
      return roles.filter((role) => role === "student");
    case "faculty":
      return roles.filter((role) => role === "instructor");
  }
}

/** Whether an account may open a session with this scope. `teaches` says whether it teaches any course. */
export function mayOpen(
  scope: SessionScope,
  account: { readonly roles: readonly SchoolRole[]; readonly teaches: boolean },
): boolean {
  switch (scope) {
    case "full":
    case "launch":
      return true;
    case "student":
      return account.roles.includes("student");
    case "faculty":
      return account.roles.includes("instructor") || account.teaches;
  }
}

/** Whether a session or access token is still valid. */
export function holds(
  row: { readonly revoked_at: number | null; readonly ends_at: number; readonly active: boolean },
  now: number,
): boolean {
  return row.revoked_at === null && row.ends_at > now && row.active;
}

/**
 * Whether the school would have no admin left. Admins who haven't accepted their invitation can't sign in, so they
 * don't count.
 */
export function leavesNoAdmin(personId: string, adminsWhoCanSignIn: readonly string[]): boolean {
  return adminsWhoCanSignIn.every((each) => each === personId);
}

/** A person with a valid session or access token. Lyceum itself has none. */
export const signedInPerson = signedInPolicy("is signed in", ({ actor }) =>
  withPersonFact(allowIf(actor.kind === "person", "Sign in to do this."), actor, { signedIn: true }),
);

/**
 * Someone who signed in, not a program with an access token. A stolen token must not be able to create more tokens,
 * change the password or end its owner's sessions.
 */
export const signedInThemselves = notByToken(signedInPerson);
