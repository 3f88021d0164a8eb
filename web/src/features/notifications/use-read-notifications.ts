/** Marks notifications as read when people open what they're about, however they got there. */
import { useQueryClient } from "@tanstack/react-query";
import { useParams, useSearch } from "@tanstack/react-router";
import { useEffect } from "react";
import { command } from "../../client/client.ts";
import { useRead } from "../../client/data.ts";

/** The server stops counting here. */
export const countMax = 100;

/** Used once, in the frame. It looks at the address, so pages don't need to do anything. */
export function useReadNotifications(isLooking: boolean): void {
  const params = useParams({ strict: false });
  const { submission } = useSearch({ strict: false });
  // Notifications are about a course or something in it.
  const opened = params.courseId === undefined ? [] : [...Object.values(params), submission];
  const queries = useQueryClient();
  const count = useRead("notifications.countNotifications", {}).data;
  const unread = count?.unread ?? 0;
  const withUnread = new Set(count?.subjectIds);
  // From `countMax` unread notifications on, the server's list of their subjects is incomplete, so any open page may have some.
  const subjectIds = opened
    .filter((id) => id !== undefined && (withUnread.has(id) || unread >= countMax))
    .join();
  // Runs again if a notification about the open page arrives.
  useEffect(() => {
    if (subjectIds === "" || isLooking) return;
    markNotificationsRead(subjectIds.split(",")).then(
      (marked) => {
        if (marked > 0) void queries.invalidateQueries({ predicate: isOfNotifications });
      },
      // If this fails, they stay unread until people open the page again.
      () => {},
    );
  }, [subjectIds, unread, isLooking, queries]);
}

/** Returns how many notifications were marked. */
export async function markNotificationsRead(subjectIds: readonly string[]): Promise<number> {
  const { marked } = await command("notifications.markNotificationsRead", { subjectIds: [...subjectIds] });
  return marked;
}

function isOfNotifications({ queryKey: [name] }: { readonly queryKey: readonly unknown[] }): boolean {
  return String(name).startsWith("notifications.");
}
