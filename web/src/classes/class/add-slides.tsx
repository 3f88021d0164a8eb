/** Gives a class its slides: any PDF, or one of the course's decks, which becomes a PDF first. */
import { useEffect, useEffectEvent, useState } from "react";
import { read } from "../../client.ts";
import { useCommand, usePages } from "../../data.ts";
import { JobProgress, useJob } from "../../job.tsx";
import { bytesOf } from "../../shared/files/file-bytes.ts";
import { UploadList } from "../../shared/files/upload-list.tsx";
import { useUploads } from "../../shared/files/upload-queue.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { FileDrop } from "../../ui/forms/file-drop.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { useText } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import type { LiveClass } from "../classes.ts";

interface AddSlidesProps {
  readonly liveClass: LiveClass;
  readonly onAdded?: () => void;
  readonly onClose: () => void;
}

export function AddSlides({ liveClass: { classId, courseId }, onAdded, onClose }: AddSlidesProps) {
  const text = useText();
  const upload = useCommand("classes.uploadClassFile");
  const exportDeck = useCommand("decks.exportDeck");
  const decks = usePages("decks.listDecks", { courseId }).data?.pages[0]?.items ?? [];
  const [exportId, setExportId] = useState<string | null>(null);
  const { queue, items, pending } = useUploads(async (uploadId, _file, key) => {
    await upload.run({ classId, uploadId }, key);
    toast(text("classes.slides.added"));
    onAdded?.();
    onClose();
  });
  // A handout leaves out speaker notes, and quotes from materials that students can't open.
  const choose = (deckId: string) =>
    exportDeck.run({ deckId, format: "handout", withAnswers: true }).then(
      (started) => setExportId(started.exportId),
      () => {},
    );
  return (
    <Dialog title={text("classes.slides.add")} isOpen isLive onClose={onClose}>
      <p className="soft">{text("classes.slides.hint")}</p>
      <FileDrop
        label={text("classes.slides.choose")}
        hint={text("classes.slides.chooseHint")}
        accept={["application/pdf"]}
        isDisabled={pending > 0}
        onFiles={(files) => queue.add(files)}
      />
      {decks.length > 0 && (
        <ul className="list" aria-label={text("classes.slides.decks")}>
          {decks.map(({ deckId, title }) => (
            <li key={deckId}>
              <span className="grow item-title">{title}</span>
              <Button
                aria-label={text("classes.slides.useDeck", { title })}
                isDisabled={exportDeck.isPending || pending > 0}
                onPress={() => void choose(deckId)}
              >
                {text("classes.slides.use")}
              </Button>
            </li>
          ))}
        </ul>
      )}
      <ErrorNotice error={exportDeck.error} />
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
  const text = useText();
  const { data, error } = useJob("decks.getDeckExport", { exportId });
  const [failure, setFailure] = useState<unknown>(null);
  const [isAccepted, setAccepted] = useState(false);
  const fileName = data?.file?.fileName;
  const warnings = isAccepted ? [] : (data?.warnings ?? []);
  const passOn = useEffectEvent((name: string) =>
    bytesOf(async () => (await read("decks.downloadDeck", { exportId })).url)(null).then(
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
        <JobProgress job={data?.job ?? null} label={text("classes.slides.preparing")} />
      )}
      {warnings.length > 0 && (
        <Notice tone="warm">
          <p>{warnings.join(" ")}</p>
          <div>
            <Button onPress={() => setAccepted(true)}>{text("classes.slides.anyway")}</Button>
          </div>
        </Notice>
      )}
    </>
  );
}
