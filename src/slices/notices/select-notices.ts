/** Which of a person's notifications the one who asks may know about. */
import type { Kysely } from "kysely";
import type { Contributors } from "#kernel/contributions/point.ts";
import { notification } from "#slices/courses/api.ts";
import type { NoticesTables } from "./tables.ts";

/** A query for the person's notifications. If they're for someone else to read, private kinds are left out. */
export function selectNotices(
  db: Kysely<NoticesTables>,
  slices: Contributors,
  { personId, isForOthers }: { readonly personId: string; readonly isForOthers: boolean },
) {
  const own = db.selectFrom("notices").where("person_id", "=", personId);
  const privateKinds = notification.of(slices).flatMap(({ kind, isPrivate }) => (isPrivate ? [kind] : []));
  return isForOthers && privateKinds.length > 0 ? own.where("kind", "not in", privateKinds) : own;
}
