/** Which of a person's notifications the one who asks may know about. */
import type { Kysely } from "kysely";
import { notification } from "#contributions/notifications.ts";
import { isLocked, isToldToOthers } from "#kernel/access/view.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { isPerson } from "#kernel/declare/policy.ts";
import { coursesTaughtBy } from "#slices/courses/api.ts";
import type { NotificationsTables } from "./tables.ts";

/** A query for the person's notifications. If they're for someone else to read, private kinds are left out. */
export async function selectNotifications(
  db: Kysely<NotificationsTables>,
  slices: Contributors,
  { personId, actor }: { readonly personId: string; readonly actor: Actor },
) {
  let own = db.selectFrom("notifications").where("person_id", "=", personId);
  // A student's session must not see what the person was told as an instructor.
  if (actor.kind === "person" && actor.scope === "student")
    for (const { id } of await coursesTaughtBy(db, personId)) own = own.where("course_id", "!=", id);
  const isForOthers = !isPerson(actor, personId) || isToldToOthers(actor);
  const hidden = notification
    .of(slices)
    .filter(
      ({ isPrivate, showsWhileLocked }) =>
        isPrivate && (isForOthers || (isLocked(actor) && !showsWhileLocked)),
    )
    .map(({ kind }) => kind);
  return hidden.length > 0 ? own.where("kind", "not in", hidden) : own;
}
