/** All submissions of an assignment, in pages, so that it works for thousands of students. */

import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { read } from "../../../client/client.ts";
import type { SubmissionListLine } from "../../../client/contract.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { atNode } from "../../../client/nodes.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { UnlessLimited } from "../../../shared/course/if-open.tsx";
import { SectionFilter, useSectionFilter } from "../../../shared/course/section-filter.tsx";
import { GradingReport } from "../../../shared/grading/grading-report.tsx";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState, PageHead, Skeleton } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { Menu } from "../../../ui/menu.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { GradeWithAi } from "../../ai-grading/task/open-task.tsx";
import { UnsentNotes } from "../annotations/unsent-notes.tsx";
import { GradingDialog } from "../deadlines/update-grading.tsx";
import { ShowNamesDialog } from "../grading/show-names.tsx";
import { ChosenBar } from "../release/release-chosen.tsx";
import { ReleaseGradesDialog } from "../release/release-grades.tsx";
import { ReleaseProgress } from "../release/release-progress.tsx";
import { choosing, columnsOf, submitting } from "./submission-columns.tsx";
import { SubmitForStudent } from "./submit-for-student.tsx";
import "../../../shared/grading/grading-messages.ts";
import "../../../shared/grading/grading.css";

const filters = [
  "all",
  "to_grade",
  "graded",
  "released",
  "late",
  "regrade_request",
  "missing",
  "draft",
  "withdrawn",
] as const;
const sorts = ["name", "state", "received", "points"] as const;
type Filter = (typeof filters)[number];
type Sort = (typeof sorts)[number];

export function SubmissionsPage() {
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const [filter, setFilter] = useState<Filter>("all");
  const [sort, setSort] = useState<Sort>("name");
  const [search, setSearch] = useState("");
  const [open, setOpen] = useState<"release" | "names" | "settings" | "report" | null>(null);
  const [submitsFor, setSubmitsFor] = useState<SubmissionListLine | null>(null);
  const [chosenIds, setChosen] = useState<ReadonlySet<string>>(new Set());
  const course = useRead("courses.getCourse", { courseId });
  const section = useSectionFilter(courseId);
  const list = usePages("assignments.listSubmissions", { assignmentId, filter, sort, search, ...section });
  const first = { assignmentId, filter: "to_grade", limit: 1 } as const;
  // Releasing covers all sections, so its dialog counts them all.
  const allCounts = useRead("assignments.listSubmissions", first).data?.counts;
  const pages = list.data?.pages ?? [];
  const head = pages.at(-1);
  const lines = pages.flatMap(({ items }) => items);
  const title = head?.assignment.title ?? "…";
  // Lines that a filter has hidden are never released.
  const chosen = lines.filter(({ submissionId }) => submissionId !== null && chosenIds.has(submissionId));
  const mayManage = course.data?.mayManage === true && isOpen(course.data);
  const hasUngraded = head !== undefined && head.counts.toGrade > 0;

  const download = () =>
    void read("assignments.downloadSubmissions", { assignmentId, filter, search, ...section }).then(
      ({ url }) => location.assign(atNode(url)),
      (error: Error) => toast(text("downloadFailed", { reason: error.message })),
    );
  const hasWork = head !== undefined && head.counts.work > 0;
  const takesFiles = head?.assignment.state === "published" && head.assignment.filesMax > 0;
  const maySubmit = takesFiles && !head.hidesNames && course.data !== undefined && isOpen(course.data);
  const more = [
    mayManage && { id: "settings", label: text("grading.settings"), run: () => setOpen("settings") },
    course.data?.mayManage === true &&
      hasWork && { id: "report", label: text("gradingReport.title"), run: () => setOpen("report") },
    hasWork && { id: "download", label: text("grading.downloadAll"), run: download },
  ].filter((action) => !!action);

  return (
    <>
      <PageHead
        title={text("grading.submissions")}
        documentTitle={`${text("grading.submissions")} · ${title}`}
        path={
          <Breadcrumbs>
            <PlaceLink href={places.contents(courseId)}>{course.data?.title ?? "…"}</PlaceLink>
            <PlaceLink href={places.assignment(courseId, assignmentId)}>{title}</PlaceLink>
          </Breadcrumbs>
        }
        actions={
          <>
            <PlaceLink look="plain" href={places.rubric(courseId, assignmentId)}>
              {text("rubric.title")}
            </PlaceLink>
            {hasWork && <GradeWithAi courseId={courseId} workId={assignmentId} />}
            {mayManage && head !== undefined && head.counts.graded > 0 && (
              <Button onPress={() => setOpen("release")}>{text("grading.release")}</Button>
            )}
            {hasUngraded && course.data !== undefined && isOpen(course.data) && (
              <PlaceLink look="primary" icon="grade" href={places.grade(courseId, assignmentId)}>
                {text("grading.start")}
              </PlaceLink>
            )}
            {more.length > 0 && <Menu label={text("moreActions")} actions={more} />}
          </>
        }
      />
      <div className="stack">
        <ErrorNotice error={list.error} onRetry={() => void list.refetch()} />
        {head?.hidesNames && (
          <Notice title={text("grading.anonymous")}>
            <p>{text("grading.anonymousHint")}</p>
            {mayManage && (
              <div>
                <Button onPress={() => setOpen("names")}>{text("grading.showNames")}</Button>
              </div>
            )}
          </Notice>
        )}
        <UnsentNotes />
        <UnlessLimited>
          <ReleaseProgress assignmentId={assignmentId} mayManage={mayManage} />
        </UnlessLimited>
        {head !== undefined && (
          <dl className="figures">
            <Figure
              term={text("grading.submitted")}
              value={text("grading.submittedOf", { count: head.counts.work, total: head.counts.all })}
            />
            <Figure term={text("grading.toGrade")} value={String(head.counts.toGrade)} />
            <Figure term={text("grading.private")} value={String(head.counts.graded)} />
            <Figure term={text("grading.released")} value={String(head.counts.released)} />
            {head.counts.regradeRequests > 0 && (
              <Figure term={text("grading.regradeRequests")} value={String(head.counts.regradeRequests)} />
            )}
          </dl>
        )}
        <div className="row grading-bar">
          {!head?.hidesNames && <SectionFilter courseId={courseId} />}
          <Select
            label={text("show")}
            value={filter}
            onChange={setFilter}
            options={filters.map((value) => ({ value, label: text(`grading.filter.${value}`) }))}
          />
          <Select
            label={text("sortBy")}
            value={sort}
            onChange={setSort}
            options={sorts.map((value) => ({ value, label: text(`grading.sort.${value}`) }))}
          />
          <TextField
            label={text("grading.search")}
            type="search"
            value={search}
            maxLength={limitOf("assignments.listSubmissions", "search")}
            onChange={setSearch}
          />
        </div>
        {head === undefined && list.error === null && <Skeleton lines={5} />}
        {head !== undefined && lines.length === 0 && (
          <EmptyState icon="search" title={text("grading.none")} hint={text("grading.noneHint")} />
        )}
        <ChosenBar assignmentId={assignmentId} chosen={chosen} onDone={() => setChosen(new Set())} />
        {lines.length > 0 && (
          <Table
            caption={text("grading.submissions")}
            columns={[
              ...(mayManage ? [choosing({ chosenIds, onChange: setChosen })] : []),
              ...columnsOf({ courseId, assignmentId, hidesNames: head?.hidesNames ?? true }),
              ...(maySubmit ? [submitting(setSubmitsFor)] : []),
            ]}
            rows={lines}
            keyOf={(line) => line.studentId}
          />
        )}
        {list.hasNextPage && (
          <div>
            <Button isPending={list.isFetchingNextPage} onPress={() => void list.fetchNextPage()}>
              {text("grading.more", { shown: lines.length, count: head?.matching ?? 0 })}
            </Button>
          </div>
        )}
      </div>
      {open === "release" && head !== undefined && (
        <ReleaseGradesDialog
          assignmentId={assignmentId}
          counts={allCounts ?? head.counts}
          onClose={() => setOpen(null)}
        />
      )}
      {open === "settings" && (
        <GradingDialog courseId={courseId} assignmentId={assignmentId} onClose={() => setOpen(null)} />
      )}
      {open === "report" && (
        <GradingReport part={{ activityId: assignmentId }} onClose={() => setOpen(null)} />
      )}
      {submitsFor !== null && head !== undefined && (
        <SubmitForStudent
          assignment={head.assignment}
          line={submitsFor}
          onClose={() => setSubmitsFor(null)}
        />
      )}
      {open === "names" && <ShowNamesDialog assignmentId={assignmentId} onClose={() => setOpen(null)} />}
    </>
  );
}

function Figure({ term, value }: { readonly term: string; readonly value: string }) {
  return (
    <div className="figure">
      <dt>{term}</dt>
      <dd className="number">{value}</dd>
    </div>
  );
}
