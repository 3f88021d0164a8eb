/** Marks an announcement as read after it has been on the screen for a moment. */
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { command } from "../../../client/client.ts";
import { markNotificationsRead } from "../../notifications/use-read-notifications.ts";

const viewMs = 1_500;

/** Returns a ref for the announcement's element. Pass null to do nothing. */
export function useReadOnView(
  about: { readonly courseId: string; readonly announcementId: string } | null,
): (element: HTMLElement | null) => void {
  const queries = useQueryClient();
  const element = useRef<HTMLElement | null>(null);
  const courseId = about?.courseId;
  const announcementId = about?.announcementId;
  useEffect(() => {
    const { current } = element;
    if (current === null || courseId === undefined || announcementId === undefined) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const observer = new IntersectionObserver(([entry]) => {
      clearTimeout(timer);
      if (entry?.isIntersecting !== true) return;
      timer = setTimeout(() => {
        observer.disconnect();
        // If this fails, it's sent the next time. The "New" badge stays until the page reloads.
        Promise.all([
          command("courses.markAnnouncementsRead", { courseId, announcementIds: [announcementId] }),
          markNotificationsRead([announcementId]),
        ]).then(
          () => {
            void queries.invalidateQueries({ queryKey: ["courses.countUnreadAnnouncements"] });
            void queries.invalidateQueries({ queryKey: ["notifications.countNotifications"] });
          },
          () => {},
        );
      }, viewMs);
    });
    observer.observe(current);
    return () => {
      clearTimeout(timer);
      observer.disconnect();
    };
  }, [courseId, announcementId, queries]);
  return (found) => {
    element.current = found;
  };
}
