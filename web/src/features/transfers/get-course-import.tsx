/** An import of a course: first its preview, then its result, and a way to undo it. */
import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { ImportPreview } from "../../shared/imports/import-preview.tsx";
import { AnotherFile, hasEndedEarly, ImportState, ImportView } from "../../shared/imports/import-view.tsx";
import { useJob } from "../../shared/job.tsx";
import { PlaceLink, places } from "../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../ui/breadcrumbs.tsx";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { Notice } from "../../ui/notice.tsx";
import { PageHead } from "../../ui/elements.tsx";
import { labelOf, locale, text } from "../../ui/text.ts";
import { ImportLines } from "./list-course-import-lines.tsx";
import "./messages.ts";

interface Props {
  readonly one: ReadOutput<"transfers.getCourseImport">;
}

export function CourseImportPage() {
  const { courseId = "", importId = "" } = useParams({ strict: false });
  const one = useJob("transfers.getCourseImport", { importId });
  return (
    <>
      <PageHead
        title={text("transfers.importOf", { name: one.data?.title || (one.data?.fileName ?? "…") })}
        path={
          <Breadcrumbs>
            <PlaceLink href={`/courses/${courseId}/imports`}>{labelOf("course.transfers")}</PlaceLink>
          </Breadcrumbs>
        }
      />
      <Loaded of={one}>{(data) => <View one={data} />}</Loaded>
    </>
  );
}

function View({ one }: Props) {
  const { courseId, state, format, fileName, ignoredColumns, added } = one;
  const hasReport = state === "ready" || state === "done" || (hasEndedEarly(one) && added > 0);
  return (
    <div className="stack">
      <p className="row">
        {one.undo === null && <ImportState state={state} />}
        <span className="faint">
          {[format && text(`transfers.format.${format}`), fileName].filter(Boolean).join(" · ")}
        </span>
      </p>
      <ImportView
        one={{ ...one, ignoredColumns: [] }}
        linesRead={0}
        preview={
          <IfOpen>
            <Decide one={one} />
          </IfOpen>
        }
        downloads={[]}
        another={
          <IfOpen>
            <AnotherFile path={`/courses/${courseId}/imports`} />
          </IfOpen>
        }
        result={<Result one={one} />}
      />
      {state === "failed" && added > 0 && <Result one={one} />}
      {hasReport && ignoredColumns.length > 0 && (
        <p className="soft report-parts">{text("transfers.ignored", { parts: ignoredColumns.join("; ") })}</p>
      )}
      {hasReport && <ImportLines one={one} />}
    </div>
  );
}

function Decide({ one }: Props) {
  const { importId, kinds, present, hasStudents, exact, degraded, refused } = one;
  // In a running course, students would get a notification for each item.
  const [asDrafts, setAsDrafts] = useState(hasStudents);
  const [withoutDates, setWithoutDates] = useState(false);
  const count = kinds.reduce((sum, each) => sum + each.count, 0);
  const list = new Intl.ListFormat(locale).format(
    kinds.map((each) => text(`transfers.count.${each.kind}`, { count: each.count })),
  );
  return (
    <ImportPreview
      apply={["transfers.applyCourseImport", { importId, asDrafts, withoutDates }]}
      cancel={["transfers.cancelCourseImport", { importId }]}
      canApply={count > 0}
      applyLabel={text("transfers.apply", { count })}
    >
      <div className="stack-tight">
        <p>{count > 0 ? text("transfers.adds", { list }) : text("transfers.addsNothing")}</p>
        <p className="soft">
          {present > 0
            ? text("transfers.present", { count: present })
            : text("import.counts", { exact, degraded, refused })}
        </p>
      </div>
      {count > 0 && (
        <div className="stack-tight">
          <Checkbox isSelected={asDrafts} onChange={setAsDrafts}>
            {text("transfers.asDrafts")}
          </Checkbox>
          {kinds.some(({ kind }) => kind === "assignment" || kind === "quiz") && (
            <Checkbox isSelected={withoutDates} onChange={setWithoutDates}>
              {text("transfers.withoutDates")}
            </Checkbox>
          )}
          {hasStudents && !asDrafts && <Notice tone="warm">{text("transfers.notifies")}</Notice>}
        </div>
      )}
    </ImportPreview>
  );
}

function Result({ one: { importId, courseId, added, skipped, undo, kept } }: Props) {
  const [isAsking, setAsking] = useState(false);
  const undoImport = useCommand("transfers.undoCourseImport");
  if (undo === "running") return <p role="status">{text("transfers.undoing")}</p>;
  if (undo === "done")
    return (
      <Notice tone={kept > 0 ? "warm" : "good"} title={text("transfers.undone")}>
        <p>{kept > 0 ? text("transfers.kept", { count: kept }) : text("transfers.undoneAll")}</p>
      </Notice>
    );
  return (
    <>
      <Notice tone={skipped > 0 ? "warm" : "good"} title={text("transfers.added", { count: added })}>
        {skipped > 0 && <p>{text("transfers.skipped", { count: skipped })}</p>}
      </Notice>
      <div className="row">
        <PlaceLink href={places.contents(courseId)} look="plain">
          {text("transfers.open")}
        </PlaceLink>
        <IfOpen>
          {added > 0 && (
            <Button icon="again" onPress={() => setAsking(true)}>
              {text("transfers.undo")}
            </Button>
          )}
        </IfOpen>
      </div>
      <ConfirmDialog
        title={text("transfers.undoTitle")}
        isOpen={isAsking}
        onClose={() => setAsking(false)}
        confirmLabel={text("transfers.undo")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => void (await undoImport.run({ importId }, key))}
      >
        <p>{text("transfers.undoLoss", { count: added })}</p>
      </ConfirmDialog>
    </>
  );
}
