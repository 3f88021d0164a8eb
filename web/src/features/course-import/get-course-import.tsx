/** An import of a course: first its preview, then its result, and a way to undo it. */
import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { ImportPreview } from "../../shared/imports/import-preview.tsx";
import { AnotherFile, hasEndedEarly, ImportState, ImportView } from "../../shared/imports/import-view.tsx";
import { PlaceLink, places } from "../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../ui/breadcrumbs.tsx";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { PageHead } from "../../ui/elements.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { Notice } from "../../ui/notice.tsx";
import { labelOf, locale, text } from "../../ui/text.ts";
import { ImportLines } from "./list-course-import-lines.tsx";
import "./messages.ts";

const datedKinds = ["assignment", "quiz", "survey", "game", "paper_exam", "handwritten_homework"];

interface Props {
  readonly one: ReadOutput<"course-import.getCourseImport">;
}

export function CourseImportPage() {
  const { courseId = "", importId = "" } = useParams({ strict: false });
  const one = useRead("course-import.getCourseImport", { importId });
  return (
    <>
      <PageHead
        title={text("course-import.importOf", { name: one.data?.title || (one.data?.fileName ?? "…") })}
        path={
          <Breadcrumbs>
            <PlaceLink href={`/courses/${courseId}/imports`}>{labelOf("course.course-import")}</PlaceLink>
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
          {[format && text(`course-import.format.${format}`), fileName].filter(Boolean).join(" · ")}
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
        <p className="soft report-parts">
          {text("course-import.ignored", { parts: ignoredColumns.join("; ") })}
        </p>
      )}
      {hasReport && <ImportLines one={one} />}
    </div>
  );
}

function Decide({ one }: Props) {
  const { importId, kinds, present, hasStudents, exact, degraded, refused } = one;
  // A course with students imports as drafts by default, or they would get a notification for each item.
  const [asDrafts, setAsDrafts] = useState(hasStudents);
  const [withoutDates, setWithoutDates] = useState(false);
  const skipped = kinds.filter((each) => (asDrafts && each.hasNoDrafts) || (withoutDates && each.needsDates));
  const added = kinds.filter((each) => !skipped.includes(each));
  const count = added.reduce((sum, each) => sum + each.count, 0);
  const list = listOf(added);
  return (
    <ImportPreview
      apply={["course-import.applyCourseImport", { importId, asDrafts, withoutDates }]}
      cancel={["course-import.cancelCourseImport", { importId }]}
      canApply={count > 0}
      applyLabel={text("course-import.apply", { count })}
    >
      <div className="stack-tight">
        <p>{count > 0 ? text("course-import.adds", { list }) : text("course-import.addsNothing")}</p>
        {present > 0 && <p className="soft">{text("course-import.present", { count: present })}</p>}
        {present === 0 && skipped.length === 0 && (
          <p className="soft">{text("import.counts", { exact, degraded, refused })}</p>
        )}
      </div>
      {kinds.length > 0 && (
        <div className="stack-tight">
          <Checkbox isSelected={asDrafts} onChange={setAsDrafts}>
            {text("course-import.asDrafts")}
          </Checkbox>
          {kinds.some(({ kind, needsDates }) => needsDates || datedKinds.includes(kind)) && (
            <Checkbox isSelected={withoutDates} onChange={setWithoutDates}>
              {text("course-import.withoutDates")}
            </Checkbox>
          )}
          {withoutDates && !asDrafts && <p className="soft">{text("course-import.withoutDatesEffect")}</p>}
          {skipped.length > 0 && (
            <Notice tone="warm">{text("course-import.skips", { list: listOf(skipped) })}</Notice>
          )}
          {hasStudents && !asDrafts && <Notice tone="warm">{text("course-import.notifies")}</Notice>}
        </div>
      )}
    </ImportPreview>
  );
}

function listOf(kinds: Props["one"]["kinds"]): string {
  return new Intl.ListFormat(locale).format(
    kinds.map(({ kind, count }) => text(`course-import.count.${kind}`, { count })),
  );
}

function Result({ one: { importId, courseId, added, skipped, undo, kept } }: Props) {
  const [isAsking, setAsking] = useState(false);
  const undoImport = useCommand("course-import.undoCourseImport");
  if (undo === "running") return <p role="status">{text("course-import.undoing")}</p>;
  if (undo === "done")
    return (
      <Notice tone={kept > 0 ? "warm" : "good"} title={text("course-import.undone")}>
        <p>{kept > 0 ? text("course-import.kept", { count: kept }) : text("course-import.undoneAll")}</p>
      </Notice>
    );
  return (
    <>
      <Notice tone={skipped > 0 ? "warm" : "good"} title={text("course-import.added", { count: added })}>
        {skipped > 0 && <p>{text("course-import.skipped", { count: skipped })}</p>}
      </Notice>
      <div className="row">
        <PlaceLink href={places.contents(courseId)} look="plain">
          {text("course-import.open")}
        </PlaceLink>
        <IfOpen>
          {added > 0 && (
            <Button icon="again" onPress={() => setAsking(true)}>
              {text("course-import.undo")}
            </Button>
          )}
        </IfOpen>
      </div>
      <ConfirmDialog
        title={text("course-import.undoTitle")}
        isOpen={isAsking}
        onClose={() => setAsking(false)}
        confirmLabel={text("course-import.undo")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => void (await undoImport.run({ importId }, key))}
      >
        <p>{text("course-import.undoLoss", { count: added })}</p>
      </ConfirmDialog>
    </>
  );
}
