/** Keeps push notifications working for people who have turned them on. Used once, in the frame. */
import { useEffect } from "react";
import type { Me } from "../../app/frame/me.ts";
import { useRead } from "../../client/data.ts";
import { pushOwner } from "./push-owner.ts";
import { countMax } from "./use-read-notifications.ts";

export function usePush({ person: { id: personId }, session, view }: Me): void {
  const sessionId = view === null ? session?.id : undefined;
  const count = useRead("notifications.countNotifications", {}).data;

  // If either of these fails, the next visit tries again.
  useEffect(() => {
    if (sessionId === undefined || pushOwner()?.personId !== personId) return;
    import("./push.ts").then(({ renewPush }) => renewPush({ personId, sessionId })).catch(() => {});
  }, [personId, sessionId]);
  useEffect(() => {
    if (sessionId === undefined || count === undefined || count.unread >= countMax || pushOwner() === null)
      return;
    import("./push.ts")
      .then(({ closeReadNotifications }) => closeReadNotifications(count.subjectIds))
      .catch(() => {});
  }, [count, sessionId]);
}
