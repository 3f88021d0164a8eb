/** How far the uploads of a folder are, and which of them have failed. */
import { UploadList } from "../../../shared/files/upload-list.tsx";
import { Button } from "../../../ui/button.tsx";
import { ProgressBar } from "../../../ui/progress.tsx";
import { text } from "../../../ui/text.ts";
import { SlidesNotice } from "../contents/slides-notice.tsx";
import { useFolderUploads } from "./folder-uploads.ts";
import "./folder.css";
import "./messages.ts";

export function FolderProgress({ courseId }: { readonly courseId: string }) {
  const { queue, items } = useFolderUploads(courseId);
  if (items.length === 0) return null;
  const done = items.filter(({ state }) => state === "done");
  const failed = items.filter(({ state }) => state === "failed");
  const pending = items.filter(({ state }) => state !== "done" && state !== "failed");
  function stop() {
    // Cancel from the last to the first. Otherwise canceling one upload would start the next.
    for (const { id, state } of pending.toReversed()) if (state !== "checking") queue.cancel(id);
  }
  return (
    <section className="folder-progress stack-tight" aria-label={text("folder.uploads")}>
      <div className="row">
        <div className="grow">
          {pending.length > 0 && (
            <ProgressBar
              label={text("folder.adding")}
              percent={(done.length / items.length) * 100}
              detail={text("folder.progress", { done: done.length, total: items.length })}
            />
          )}
          <p role="status">
            {pending.length === 0 && done.length > 0 && text("folder.added", { count: done.length })}{" "}
            {pending.length === 0 && failed.length > 0 && (
              <strong>{text("folder.failed", { count: failed.length })}</strong>
            )}
          </p>
        </div>
        {failed.length > 1 && (
          <Button onPress={() => failed.map(({ id }) => queue.resume(id))}>{text("folder.retryAll")}</Button>
        )}
        <Button
          look="quiet"
          onPress={pending.length > 0 ? stop : () => items.map(({ id }) => queue.dismiss(id))}
        >
          {text(pending.length > 0 ? "folder.stop" : "close")}
        </Button>
      </div>
      <UploadList
        queue={queue}
        items={items.filter(({ state }) => state !== "waiting" && state !== "done")}
      />
      <SlidesNotice uploads={items} />
    </section>
  );
}
