/** Warns an instructor who schedules a live class in a school without audio and video. */
import { usePages } from "../../client/data.ts";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "../messages.ts";

export function NoVideoNotice({ courseId }: { readonly courseId: string }) {
  const hasVideo = usePages("live-classes.listClasses", { courseId }).data?.pages[0]?.schoolHasVideo;
  return hasVideo === false && <Notice tone="warm">{text("noVideo.notice")}</Notice>;
}
