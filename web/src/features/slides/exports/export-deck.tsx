/** Makes a file of a deck, to download or to give to students. */
import { useEffect, useEffectEvent, useState } from "react";
import { read } from "../../../client/client.ts";
import { useRead } from "../../../client/data.ts";
import { JobProgress } from "../../../shared/job.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { bytesText } from "../../../ui/elements.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { Deck } from "../deck/decks.ts";
import { AddToMaterials } from "./add-to-materials.tsx";

const form = formFor("slides.exportDeck", ["withAnswers"]);

interface ExportProps {
  readonly deck: Deck;
  readonly isForStudents: boolean;
  readonly onClose: () => void;
}

export function ExportDialog(props: ExportProps) {
  const { deck, isForStudents, onClose } = props;
  const [format, setFormat] = useState<"pptx" | "pdf">("pptx");
  const [exportId, setExportId] = useState<string | null>(null);
  const formats = (["pptx", "pdf"] as const).map((value) => ({
    value,
    label: text(`slides.format.${value}`),
  }));
  return (
    <Dialog title={text(isForStudents ? "slides.share" : "slides.download")} isOpen onClose={onClose}>
      {exportId !== null ? (
        <Export {...props} exportId={exportId} />
      ) : (
        <Form
          form={form}
          draft={`deck-export:${deck.deckId}:${isForStudents}`}
          given={{ deckId: deck.deckId, format: isForStudents ? "handout" : format }}
          onDone={(started) => setExportId(started.exportId)}
        >
          {({ isPending }) => (
            <>
              {isForStudents ? (
                <p>{text("slides.shareHint")}</p>
              ) : (
                <Select label={text("slides.format")} options={formats} value={format} onChange={setFormat} />
              )}
              <Checkbox {...form.field("withAnswers")} defaultSelected={!isForStudents}>
                {text("slides.withAnswers")}
              </Checkbox>
              <DialogActions isPending={isPending} onCancel={onClose}>
                {text(isForStudents ? "slides.makeFile" : "slides.download")}
              </DialogActions>
            </>
          )}
        </Form>
      )}
    </Dialog>
  );
}

function Export({ deck, isForStudents, onClose, exportId }: ExportProps & { readonly exportId: string }) {
  const { data, error } = useRead("slides.getDeckExport", { exportId });
  const [failure, setFailure] = useState<unknown>(null);
  const getUrl = async () => (await read("slides.downloadDeck", { exportId })).url;
  const file = data?.file;
  const download = () =>
    void getUrl().then(
      (href) => Object.assign(document.createElement("a"), { href, download: file?.fileName }).click(),
      setFailure,
    );
  const startDownload = useEffectEvent(download);
  const isWanted = !isForStudents && Boolean(file);
  useEffect(() => {
    if (isWanted) startDownload();
  }, [isWanted]);
  const buttons = (
    <>
      <Button onPress={onClose}>{text("close")}</Button>
      {file && (
        <Button icon="download" onPress={download} autoFocus>
          {text(isForStudents ? "slides.download" : "slides.downloadAgain")}
        </Button>
      )}
    </>
  );
  return (
    <>
      <ErrorNotice error={error ?? failure} />
      {file ? (
        <Notice
          tone="good"
          title={text("slides.fileReady", { name: file.fileName, size: bytesText(file.bytes) })}
        />
      ) : (
        <JobProgress job={data?.job ?? null} label={text("slides.makingFile")} />
      )}
      {data?.warnings.map((warning) => (
        <Notice key={warning} tone="warm">
          <p>{warning}</p>
        </Notice>
      ))}
      {file && isForStudents ? (
        <AddToMaterials
          deck={deck}
          fileName={file.fileName}
          hasWarnings={data.warnings.length > 0}
          getUrl={getUrl}
        >
          {buttons}
        </AddToMaterials>
      ) : (
        <div className="dialog-actions">{buttons}</div>
      )}
    </>
  );
}
