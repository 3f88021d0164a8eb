/** Gives a class its slides: a PDF of the course, one of its decks, which becomes a PDF first, or an upload. */
import { useMutation } from "@tanstack/react-query";
import { useEffect, useEffectEvent, useState } from "react";
import { read } from "../../../client/client.ts";
import { useCommand, usePages, useRead } from "../../../client/data.ts";
import { atNode } from "../../../client/nodes.ts";
import { bytesOf } from "../../../shared/files/file-bytes.ts";
import { UploadList } from "../../../shared/files/upload-list.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { JobProgress } from "../../../shared/job.tsx";
import { useWhole } from "../../../shared/use-whole.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { FileDrop } from "../../../ui/forms/file-drop.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { LiveClass } from "../classes.ts";

interface AddSlidesProps {
  readonly liveClass: LiveClass;
  readonly onAdded?: () => void;
  readonly onClose: () => void;
}

export function AddSlides({ liveClass: { classId, courseId }, onAdded, onClose }: AddSlidesProps) {
  const upload = useCommand("live-classes.uploadClassFile");
  const exportDeck = useCommand("slides.exportDeck");
  const decks = usePages("slides.listDecks", { courseId }).data?.pages[0]?.items ?? [];
  const [exportId, setExportId] = useState<string | null>(null);
  const { queue, items, pending } = useUploads(async (uploadId, _file, key) => {
    await upload.run({ classId, uploadId }, key);
    toast(text("live-classes.slides.added"));
    onAdded?.();
    onClose();
  });
  // A handout leaves out speaker notes, and quotes from materials that students can't open.
  const choose = (deckId: string) =>
    exportDeck.run({ deckId, format: "handout", withAnswers: true }).then(
      (started) => setExportId(started.exportId),
      () => {},
    );
  const contents = usePages("materials.getCourseContents", { courseId });
  useWhole(contents);
  // The class gets a copy, so that a new revision doesn't move its pages.
  const download = useMutation({
    async mutationFn({ materialId, fileName }: Readonly<Record<"materialId" | "fileName", string>>) {
      const getUrl = async () => atNode((await read("materials.getCourseMaterial", { materialId })).url);
      return new File([await bytesOf(getUrl)(null)], fileName);
    },
  });
  const sources = [
    ...(contents.data?.pages.flatMap((page) => page.items) ?? []).flatMap(
      ({ materialId, title, state, file }) =>
        file?.mediaType === "application/pdf"
          ? {
              id: materialId,
              title,
              isDraft: state !== "published",
              pick: () =>
                download.mutate(
                  { materialId, fileName: file.fileName },
                  { onSuccess: (pdf) => queue.add([pdf]) },
                ),
            }
          : [],
    ),
    ...decks.map(({ deckId, title }) => ({
      id: deckId,
      title,
      isDraft: false,
      pick: () => void choose(deckId),
    })),
  ];
  return (
    <Dialog title={text("live-classes.slides.add")} isOpen isLive onClose={onClose}>
      <p className="soft">{text("live-classes.slides.hint")}</p>
      {sources.length > 0 && (
        <ul className="list class-slide-sources" aria-label={text("live-classes.slides.decks")}>
          {sources.map(({ id, title, isDraft, pick }) => (
            <li key={id}>
              <span className="grow item-title">{title}</span>
              {isDraft && <Badge tone="warm">{text("live-classes.slides.unpublished")}</Badge>}
              <Button
                aria-label={text("live-classes.slides.useDeck", { title })}
                isDisabled={exportDeck.isPending || download.isPending || pending > 0}
                onPress={pick}
              >
                {text("live-classes.slides.use")}
              </Button>
            </li>
          ))}
        </ul>
      )}
      <FileDrop
        label={text("live-classes.slides.choose")}
        hint={text("live-classes.slides.chooseHint")}
        accept={["application/pdf"]}
        isDisabled={pending > 0}
        onFiles={(files) => queue.add(files)}
      />
      <ErrorNotice error={exportDeck.error ?? download.error ?? contents.error} />
      {exportId !== null && (
        <ExportedDeck key={exportId} exportId={exportId} onFile={(file) => queue.add([file])} />
      )}
      <UploadList queue={queue} items={items} />
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("cancel")}</Button>
      </div>
    </Dialog>
  );
}

/** Passes the file on when it's ready. If it has warnings, the host decides. */
function ExportedDeck({
  exportId,
  onFile,
}: {
  readonly exportId: string;
  readonly onFile: (file: File) => void;
}) {
  const { data, error } = useRead("slides.getDeckExport", { exportId });
  const [failure, setFailure] = useState<unknown>(null);
  const [isAccepted, setAccepted] = useState(false);
  const fileName = data?.file?.fileName;
  const warnings = isAccepted ? [] : (data?.warnings ?? []);
  const passOn = useEffectEvent((name: string) =>
    bytesOf(async () => (await read("slides.downloadDeck", { exportId })).url)(null).then(
      (bytes) => onFile(new File([bytes], name)),
      setFailure,
    ),
  );
  const readyName = warnings.length === 0 ? fileName : undefined;
  useEffect(() => {
    if (readyName !== undefined) void passOn(readyName);
  }, [readyName]);
  return (
    <>
      <ErrorNotice error={error ?? failure} />
      {fileName === undefined && (
        <JobProgress job={data?.job ?? null} label={text("live-classes.slides.preparing")} />
      )}
      {warnings.length > 0 && (
        <Notice tone="warm">
          <p>{warnings.join(" ")}</p>
          <div>
            <Button onPress={() => setAccepted(true)}>{text("live-classes.slides.anyway")}</Button>
          </div>
        </Notice>
      )}
    </>
  );
}
