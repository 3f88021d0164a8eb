/** Assistants can't do what an instructor can't undo. */
import type { CourseAccess } from "#contributions/membership.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { denyForbidden, isPerson, refusalOfDecision } from "#kernel/declare/policy.ts";
import { manages } from "./course-access.ts";

/** Call it before something is lost for good. With `authorId`, it's the work of that person alone, who may delete it. */
export function requireInstructor(
  { actor, found }: { readonly actor: Actor; readonly found: { readonly access: CourseAccess } },
  authorId?: string | null,
): void {
  if (manages(found.access) || isPerson(actor, authorId ?? "")) return;
  throw refusalOfDecision(denyForbidden("This can't be undone, so only an instructor can do it."));
}
