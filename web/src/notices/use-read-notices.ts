/** Marks notifications as read when people open what they're about, however they got there. */
import { useQueryClient } from "@tanstack/react-query";
import { useParams, useSearch } from "@tanstack/react-router";
import { useEffect } from "react";
import { command } from "../client.ts";
import { useRead } from "../data.ts";

/** Used once, in the frame. It looks at the address, so pages don't need to do anything. */
export function useReadNotices(isLooking: boolean): void {
  const params = useParams({ strict: false });
  const { submission } = useSearch({ strict: false });
  // Notifications are about a course or something in it.
  const subjectIds = (params.courseId === undefined ? [] : [...Object.values(params), submission])
    .filter((id) => id !== undefined)
    .join();
  const queries = useQueryClient();
  const unread = useRead("notices.countNotices", {}).data?.unread ?? 0;
  // Runs again if a notification about the open page arrives.
  useEffect(() => {
    if (subjectIds === "" || unread === 0 || isLooking) return;
    markNoticesRead(subjectIds.split(",")).then(
      (marked) => {
        if (marked > 0) void queries.invalidateQueries({ predicate: isOfNotices });
      },
      // If this fails, they stay unread until people open the page again.
      () => {},
    );
  }, [subjectIds, unread, isLooking, queries]);
}

/** Returns how many notifications were marked. */
export async function markNoticesRead(subjectIds: readonly string[]): Promise<number> {
  const { marked } = await command("notices.markNoticesRead", { subjectIds: [...subjectIds] });
  return marked;
}

function isOfNotices({ queryKey: [name] }: { readonly queryKey: readonly unknown[] }): boolean {
  return String(name).startsWith("notices.");
}
