/** The way to final grades on one page: check, adjust, finalize, and export for the registrar. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { RefreshButton } from "../../../app/frame/refresh-button.tsx";
import { read } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { hasStopped, JobProgress } from "../../../shared/job.tsx";
import { useLinkedDialog } from "../../../shared/links/linked-dialog.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { dateTimeText, EmptyState, Skeleton } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { listText } from "../../../ui/list-text.ts";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { type Book, differsFromRecord, type Row } from "../book.ts";
import { CsvDownload } from "../csv-download.tsx";
import { EarlierMaximums } from "../earlier-maximums.tsx";
import { gradeText } from "../grade-text.ts";
import { LockedGrades } from "../unlock-grades.tsx";
import { useRows } from "../use-rows.ts";
import { CheckList, CountedWork, type Finding } from "./checks.tsx";
import { CurveDialog } from "./curve-grade-column.tsx";
import { LetterLimitsDialog } from "./letter-limits.tsx";
import { CourseGrades } from "./preview.tsx";
import { GradeTable, StudentList } from "./students.tsx";
import "../../progress/progress.css";
import "../grades.css";
import "../messages.ts";
import "../settings-messages.ts";

interface Props {
  readonly book: Book;
  readonly rows: readonly Row[];
  readonly final: ReadOutput<"grades.getFinalGrades">;
}

export function FinalGradesPage() {
  const { courseId } = useCourse();
  const final = useRead("grades.getFinalGrades", { courseId });
  const book = useRead("grades.getGradebook", { courseId });
  const rows = useRows({ courseId, search: "" });
  const data =
    final.data && book.data && rows.data && rows.isWhole
      ? { final: final.data, book: book.data, rows: rows.data }
      : undefined;
  const failed = [final, book, rows].find(({ error }) => error !== null) ?? final;
  return (
    <section className="stack" aria-labelledby="final">
      <Link to="/courses/$courseId/grades" params={{ courseId }}>
        {text("gradebook.title")}
      </Link>
      <h2 id="final">{text("final.title")}</h2>
      <Loaded of={{ data, error: failed.error, refetch: failed.refetch }}>
        {(loaded) =>
          loaded.book.columns.length === 0 || loaded.rows.length === 0 ? (
            <EmptyState icon="grade" title={text("gradebook.noColumns")} hint={text("final.noneText")} />
          ) : (
            <Steps {...loaded} />
          )
        }
      </Loaded>
    </section>
  );
}

function Steps(props: Props) {
  const { book, rows, final } = props;
  const { letters } = book.scheme;
  const check = useRead("grades.checkFinalGrades", { courseId: book.course.courseId });
  const [open, setOpen] = useLinkedDialog(["curve", "letters"]);
  const curved = book.columns.filter(({ curve }) => curve !== null).map(({ title }) => title);
  return (
    <>
      {final.records.length > 0 && <Record {...props} />}
      <section className="section" aria-labelledby="final-check">
        <div className="row row-apart">
          <h3 id="final-check">{text("final.step.check")}</h3>
          <RefreshButton of={check} />
        </div>
        <IfOpen>
          <LockedGrades courseId={book.course.courseId} rows={rows} />
          <EarlierMaximums book={book} rows={rows} />
        </IfOpen>
        <Loaded of={check}>{({ findings }) => <CheckList findings={findings} />}</Loaded>
        <p className="soft prose">
          {text("final.compare")}{" "}
          <Link to="/courses/$courseId/grades/scheme" params={{ courseId: book.course.courseId }}>
            {text("gradebook.scheme")}
          </Link>
        </p>
        <CountedWork book={book} />
      </section>
      <section className="section" aria-labelledby="final-adjust">
        <div className="row row-apart">
          <h3 id="final-adjust">{text("final.step.adjust")}</h3>
          <IfOpen>
            <div className="row">
              <Button onPress={() => setOpen("curve")}>{text("curve.title")}</Button>
              {letters.length > 0 && (
                <Button onPress={() => setOpen("letters")}>{text("final.moveLimits")}</Button>
              )}
            </div>
          </IfOpen>
        </div>
        <div className="card stack-tight">
          <CourseGrades letters={letters} series={[rows]} />
          {curved.length > 0 && <p className="soft">{text("final.curved", { titles: listText(curved) })}</p>}
        </div>
        <StudentList book={book} rows={rows} overrides={final.overrides} />
      </section>
      <IfOpen>
        <Finalize {...props} check={check} />
      </IfOpen>
      {open === "curve" && <CurveDialog book={book} rows={rows} onClose={() => setOpen(null)} />}
      {open === "letters" && <LetterLimitsDialog book={book} rows={rows} onClose={() => setOpen(null)} />}
    </>
  );
}

interface Check {
  readonly data: { readonly findings: readonly Finding[] } | undefined;
  refetch(): Promise<unknown>;
}

function Finalize({ book, rows, final: { records, job }, check }: Props & { readonly check: Check }) {
  const findings = check.data?.findings;
  const { run } = useCommand("grades.finalizeGrades");
  const updateScheme = useCommand("grades.updateGradingScheme");
  const { courseId } = book.course;
  const skipping = rows.filter(({ cells }) => cells.some(({ fate }) => fate === "missing_ignored")).length;
  const [missing, setMissing] = useState<Book["scheme"]["missing"]>("zero");
  const [isAsking, setAsking] = useState(false);
  const [isChecking, setChecking] = useState(false);
  // The check isn't live, and others may have graded since the page was opened.
  async function ask() {
    setChecking(true);
    await check.refetch();
    setChecking(false);
    setAsking(true);
  }
  const label = text(records.length === 0 ? "final.finalize" : "final.finalizeAgain");
  return (
    <section className="section" aria-labelledby="final-finalize">
      <h3 id="final-finalize">{text("final.step.finalize")}</h3>
      <p className="soft prose">{text("final.finalizeText")}</p>
      {job !== null && <JobProgress job={job} label={text("final.recording")} />}
      <div>
        <Button
          look="primary"
          isDisabled={findings === undefined || (job !== null && !hasStopped(job))}
          isPending={isChecking}
          onPress={() => void ask()}
        >
          {label}
        </Button>
      </div>
      <ConfirmDialog
        title={text("final.confirm", { count: rows.length })}
        isOpen={isAsking}
        isLive
        onClose={() => setAsking(false)}
        confirmLabel={label}
        cancelLabel={text("cancel")}
        onConfirm={async (key) => {
          if (skipping > 0 && missing === "zero")
            await updateScheme.run({ ...book.scheme, courseId, missing });
          await run({ courseId, leavesOutMissing: skipping > 0 && missing === "ignored" }, key);
          document.getElementById("final")?.scrollIntoView();
        }}
      >
        {skipping > 0 && (
          <Notice tone="warm" title={text("final.skipping", { count: skipping })}>
            <Select
              label={text("scheme.missing")}
              options={(["zero", "ignored"] as const).map((value) => ({
                value,
                label: text(`scheme.missing.${value}`),
              }))}
              value={missing}
              onChange={setMissing}
            />
          </Notice>
        )}
        <p>{text(findings?.length ? "final.confirmOpen" : "final.finalizeText")}</p>
        {findings !== undefined && findings.length > 0 && <CheckList findings={findings} />}
      </ConfirmDialog>
    </section>
  );
}

/** The latest record with what has changed since, and the file of any record. */
function Record({ book, rows, final: { records, formerStudents } }: Props) {
  const [chosenId, choose] = useState<string>();
  const options = records.map(({ recordId, madeAt, madeBy }) => ({
    value: recordId,
    label: `${dateTimeText(madeAt)} · ${madeBy.name}`,
  }));
  const [latest] = options;
  if (latest === undefined) return null;
  const recordId = chosenId ?? latest.value;
  const changed = rows.filter((row) => row.finalized === null || differsFromRecord(row));
  // The first record arrives a moment before the rows that have its grades.
  const isLoading =
    (records[0]?.studentCount ?? 0) > formerStudents.length &&
    rows.every(({ finalized }) => finalized === null);
  if (isLoading) return <Skeleton lines={1} />;
  const former = formerStudents.map(({ student, finalized }) => `${student.name} (${gradeText(finalized)})`);
  return (
    <section className="card stack" aria-labelledby="final-record">
      <h3 id="final-record">{text("final.finalized", { when: latest.label })}</h3>
      <CsvDownload
        label={text("final.export")}
        load={(format) =>
          read("grades.exportFinalGrades", { courseId: book.course.courseId, recordId, ...format })
        }
      >
        {records.length > 1 && (
          <Select label={text("final.record")} options={options} value={recordId} onChange={choose} />
        )}
      </CsvDownload>
      {changed.length + former.length === 0 ? (
        <Notice tone="good" title={text("final.same")} />
      ) : (
        <Notice tone="warm" title={text("final.changed", { count: changed.length + former.length })}>
          <p>{text("final.changedText")}</p>
          {former.length > 0 && <p>{text("final.left", { names: listText(former) })}</p>}
        </Notice>
      )}
      {changed.length > 0 && <GradeTable book={book} rows={changed} />}
    </section>
  );
}
