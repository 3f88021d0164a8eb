/** Takes stacks of scans, and lists everything about them that needs a person. */

import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { runCommand, useRead } from "../../../client/data.ts";
import { UploadField } from "../../../shared/attachments/upload-field.tsx";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { JobProgress } from "../../../shared/job.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { missingText, orToast, Scan, scanTypes, useExam } from "../exam-page.tsx";
import { PlaceDialog, PlacePage } from "./place-scanned-pages.tsx";

type Scans = ReadOutput<"paper-exams.listScans">;
type Page = Scans["pages"][number];
type Shown = "unplaced" | "blank" | "discarded";

const pagesPerPage = 24;

export function Scans() {
  const { examId } = useExam();
  const [{ show, offset }, setView] = useState<{ show: Shown; offset: number }>({
    show: "unplaced",
    offset: 0,
  });
  const scans = useRead("paper-exams.listScans", { examId, show, offset });
  const uploads = useUploads(
    async (uploadId, _file, key) =>
      void (await runCommand("paper-exams.uploadScans", { examId, uploadId }, key)),
  );
  return (
    <>
      <p className="soft prose">{text("paper.scansLead")}</p>
      <div className="stack-wide">
        <IfOpen>
          <div className="stack-tight">
            <UploadField
              uploads={uploads}
              label={text("paper.dropScans")}
              hint={text("paper.dropScansHint")}
              accept={scanTypes}
            />
          </div>
        </IfOpen>
        <Loaded of={scans}>
          {(found) =>
            found.stacks.length > 0 && (
              <>
                <Stacks scans={found} />
                {found.incomplete.length > 0 && found.counts.unsorted === 0 && (
                  <Incomplete papers={found.incomplete} />
                )}
                <section className="stack">
                  <h2>{text("paper.otherPages")}</h2>
                  <Segments
                    label={text("paper.otherPages")}
                    options={(["unplaced", "blank", "discarded"] as const).map((value) => ({
                      value,
                      label: text(`paper.show.${value}`, { count: found.counts[value] }),
                    }))}
                    value={show}
                    onChange={(next) => setView({ show: next, offset: 0 })}
                  />
                  {found.counts[show] === 0 && <p className="soft">{text(`paper.none.${show}`)}</p>}
                  {show === "unplaced" && found.counts.blank > 0 && (
                    <p className="faint">{text("paper.skimBlank")}</p>
                  )}
                  {show === "unplaced" ? (
                    found.pages.map((page) => <Unplaced key={page.pageId} page={page} />)
                  ) : (
                    <SetAside pages={found.pages} />
                  )}
                  {(found.counts[show] > pagesPerPage || offset > 0) && (
                    <div className="row">
                      <Button
                        isDisabled={offset === 0}
                        onPress={() => setView({ show, offset: offset - pagesPerPage })}
                      >
                        {text("paper.previous")}
                      </Button>
                      <Button
                        isDisabled={offset + pagesPerPage >= found.counts[show]}
                        onPress={() => setView({ show, offset: offset + pagesPerPage })}
                      >
                        {text("paper.next")}
                      </Button>
                    </div>
                  )}
                </section>
              </>
            )
          }
        </Loaded>
      </div>
    </>
  );
}

function Stacks({ scans: { stacks, job, counts } }: { readonly scans: Scans }) {
  const total = Object.values(counts).reduce((sum, count) => sum + count);
  return (
    <section className="stack">
      <h2>
        {total === 0 || counts.unsorted > 0
          ? text("paper.sorting")
          : text("paper.placedOf", { count: counts.placed, total })}
      </h2>
      <ul className="list">
        {stacks.map(({ stackId, title, pageCount, pagesRead, failure, job }) => (
          <li key={stackId}>
            {job !== null ? (
              <div className="grow">
                <JobProgress job={job} label={title} />
              </div>
            ) : failure !== "" ? (
              <Notice tone="danger" title={title}>
                <p>{failure}</p>
                {pagesRead > 0 && <p>{text("paper.partlyRead", { count: pagesRead, total: pageCount })}</p>}
              </Notice>
            ) : (
              <>
                <bdi className="grow">{title}</bdi>
                <span className="soft">{text("paper.pageCount", { count: pageCount })}</span>
              </>
            )}
          </li>
        ))}
      </ul>
      {job !== null && <JobProgress job={job} label={text("paper.cutting")} />}
    </section>
  );
}

function Incomplete({ papers }: { readonly papers: Scans["incomplete"] }) {
  const { path } = useExam();
  return (
    <section className="stack">
      <div className="stack-tight">
        <h2>{text("paper.incomplete")}</h2>
        <p className="soft prose">{text("paper.incompleteHint")}</p>
      </div>
      <ul className="list">
        {papers.map(({ paperId, number, missingPages }) => (
          <li key={paperId}>
            <PlaceLink href={`${path}/results/${paperId}`}>{text("paper.numbered", { number })}</PlaceLink>
            <span className="grow soft">{missingText(missingPages)}</span>
            <IfOpen>
              <Button
                look="quiet"
                onPress={() => orToast(runCommand("paper-exams.acceptMissingPages", { paperId }))}
              >
                {text("paper.acceptGaps")}
              </Button>
            </IfOpen>
          </li>
        ))}
      </ul>
    </section>
  );
}

const sourceOf = ({ stackTitle, position }: Page) =>
  text("paper.source", { title: stackTitle, number: position });

function Unplaced({ page }: { readonly page: Page }) {
  const { examId } = useExam();
  const { pageId, reason, file, other } = page;
  async function discard() {
    await runCommand("paper-exams.discardScannedPages", { examId, pageIds: [pageId] });
    toast(text("paper.discarded"));
  }
  const picture = (turns: number) => (
    <>
      <Scan file={file} alt={sourceOf(page)} turns={turns} />
      {other !== null && <Scan file={other} alt={text("paper.inPlace")} turns={page.otherTurns} />}
    </>
  );
  return (
    <article className="card stack">
      <div className="stack-tight">
        <h3>{text(`paper.reason.${reason ?? "unknown"}`)}</h3>
        <p className="soft">
          {text(`paper.reasonHint.${reason ?? "unknown"}`)} <bdi className="faint">{sourceOf(page)}</bdi>
        </p>
      </div>
      <PlacePage page={page} picture={picture} label={text(other === null ? "paper.place" : "paper.useThis")}>
        <Button onPress={() => orToast(discard())}>{text("paper.discard")}</Button>
      </PlacePage>
    </article>
  );
}

/** Blank and discarded pages. Any of them can still be placed. */
function SetAside({ pages }: { readonly pages: readonly Page[] }) {
  const { examId } = useExam();
  const [open, setOpen] = useState<{ page: Page; to: "place" | "delete" } | null>(null);
  const close = () => setOpen(null);
  return (
    <>
      <ul className="paper-thumbnails">
        {pages.map((page) => (
          <li key={page.pageId} className="stack-tight">
            <Scan file={page.file} alt={sourceOf(page)} turns={page.turns} />
            <div className="row">
              <bdi className="grow faint">{sourceOf(page)}</bdi>
              <Menu
                label={sourceOf(page)}
                actions={[
                  { id: "place", label: text("paper.place"), run: () => setOpen({ page, to: "place" }) },
                  {
                    id: "delete",
                    label: text("paper.delete"),
                    isDangerous: true,
                    run: () => setOpen({ page, to: "delete" }),
                  },
                ]}
              />
            </div>
          </li>
        ))}
      </ul>
      {open?.to === "place" && <PlaceDialog page={open.page} file={open.page.file} onClose={close} />}
      {open?.to === "delete" && (
        <ConfirmDialog
          title={text("paper.deleteTitle")}
          isOpen
          isDanger
          confirmLabel={text("paper.delete")}
          cancelLabel={text("cancel")}
          onClose={close}
          onConfirm={async (key) =>
            void (await runCommand(
              "paper-exams.discardScannedPages",
              { examId, pageIds: [open.page.pageId], isPermanent: true },
              key,
            ))
          }
        >
          <p>{text("paper.deleteText")}</p>
        </ConfirmDialog>
      )}
    </>
  );
}
