/** The open page of a PDF as text, in the reader's panel. Instructors have it written, and correct it beside the page. */
import { useRef, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Material } from "../../../client/contract.ts";
import { runCommand, useCommand, useRead } from "../../../client/data.ts";
import { draftOf, forgetDraft, keepField } from "../../../client/drafts.ts";
import { hasStopped, JobProgress } from "../../../shared/job.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { useDestination } from "../../../shared/places/destination.ts";
import { useKeySentence } from "../../../shared/places/show-destination.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { addMessages, text } from "../../../ui/text.ts";
import { ReadingCost } from "../../language-models/reading-cost.tsx";
import pdfTexts from "../en/pdf-texts.json";

addMessages(pdfTexts);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    pdfTexts: typeof pdfTexts;
  }
}

interface PdfTextProps {
  readonly material: Material;
  readonly page: number;
  readonly mayEdit: boolean;
  readonly onTurn: (page: number) => void;
}

/** A correction stays on its page while the PDF is scrolled, and outlives the panel. */
type Draft = Readonly<{ page: number; version: number; markdown: string }>;

export function PdfText({ material, page: open, mayEdit, onTurn }: PdfTextProps) {
  const { materialId, revision, pages } = material;
  const name = `pdf-text:${materialId}:${revision}`;
  const [draft, showDraft] = useState(() => (draftOf(name).correction as Draft | undefined) ?? null);
  function setDraft(next: Draft | null) {
    showDraft(next);
    if (next === null) forgetDraft(name);
    else keepField(name, "correction", next);
  }
  const page = draft?.page ?? open;
  const saving = useCommand("materials.savePdfText");
  return (
    <div className="stack">
      {mayEdit && <PdfModel materialId={materialId} />}
      <div className="row">
        <h3 className="grow" aria-live="polite">
          {text("pdfText.page", { page, pages: pages ?? page })}
        </h3>
        <IconButton
          icon="back"
          label={text("pdfText.previous")}
          isDisabled={draft !== null || page <= 1}
          onPress={() => onTurn(page - 1)}
        />
        <IconButton
          icon="next"
          label={text("pdfText.next")}
          isDisabled={draft !== null || page >= (pages ?? 1)}
          onPress={() => onTurn(page + 1)}
        />
      </div>
      <Loaded of={useRead("materials.getPdfText", { materialId, page })}>
        {({ markdown, isByModel, version }) => (
          <>
            <div className="row">
              {isByModel && <Badge>{text("pdfText.byModel")}</Badge>}
              {mayEdit && draft === null && (
                <Button look="quiet" icon="edit" onPress={() => setDraft({ page, version, markdown })}>
                  {text(version === 0 ? "pdfText.write" : "pdfText.correct")}
                </Button>
              )}
            </div>
            {draft !== null && (
              <div className="stack-tight">
                <TextField
                  label={text("pdfText.field")}
                  hint={text("pdfText.fieldHint")}
                  rows={12}
                  autoFocus
                  isRequired
                  isKept={false}
                  maxLength={limitOf("materials.savePdfText", "markdown")}
                  value={draft.markdown}
                  onChange={(typed) => setDraft({ ...draft, markdown: typed })}
                />
                <ErrorNotice error={saving.error} />
                <div className="row">
                  <Button
                    look="primary"
                    isPending={saving.isPending}
                    onPress={() =>
                      void saving.run({ materialId, revision, ...draft }).then(
                        () => setDraft(null),
                        () => {},
                      )
                    }
                  >
                    {text("save")}
                  </Button>
                  <Button onPress={() => setDraft(null)}>{text("cancel")}</Button>
                </div>
              </div>
            )}
            {version === 0 && draft === null && <p className="soft">{text("pdfText.none")}</p>}
            <PageText key={`${page} ${version}`} page={page} markdown={draft?.markdown ?? markdown} />
          </>
        )}
      </Loaded>
    </div>
  );
}

/** Shows where the words are that a search found on this page. */
function PageText({ page, markdown }: { readonly page: number; readonly markdown: string }) {
  const passage = useRef<HTMLDivElement>(null);
  const { place, quote } = useDestination();
  useKeySentence(passage, place?.number === page ? quote : "", { scrolls: true });
  return (
    <div ref={passage} dir="auto">
      <Markdown source={markdown} />
    </div>
  );
}

function PdfModel({ materialId }: { readonly materialId: string }) {
  const [isOpen, setOpen] = useState(false);
  const {
    offer = null,
    unreadPages = 0,
    job = null,
  } = useRead("materials.getPdfModel", { materialId }).data ?? {};
  const stopping = useCommand("materials.stopPdfModel");
  if (job !== null && !hasStopped(job))
    return (
      <div className="stack-tight">
        <JobProgress job={job} label={text("pdfText.reading")} />
        <p className="faint">{text("modelReading.mayLeave")}</p>
        <ErrorNotice error={stopping.error} />
        <div>
          <Button onPress={() => void stopping.run({ materialId }).catch(() => {})}>
            {text("modelReading.stop")}
          </Button>
        </div>
      </div>
    );
  if (offer === null || unreadPages === 0) return null;
  return (
    <div className="stack-tight">
      {job !== null && <JobProgress job={job} label={text("pdfText.reading")} />}
      <p className="soft">{text("pdfText.unread", { count: unreadPages })}</p>
      <div>
        <Button icon="tutor" onPress={() => setOpen(true)}>
          {text("modelReading.read")}
        </Button>
      </div>
      <ConfirmDialog
        title={text("modelReading.read")}
        isOpen={isOpen}
        onClose={() => setOpen(false)}
        confirmLabel={text("modelReading.start")}
        cancelLabel={text("cancel")}
        onConfirm={async (key) => void (await runCommand("materials.startPdfModel", { materialId }, key))}
      >
        <ReadingCost offer={offer} pages={unreadPages} />
        <p>{text("pdfText.use")}</p>
      </ConfirmDialog>
    </div>
  );
}
