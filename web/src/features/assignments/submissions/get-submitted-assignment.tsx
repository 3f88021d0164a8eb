/** All submissions of an assignment, in pages, so that it works for thousands of students. */

import "../staff-messages.ts";
import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { read } from "../../../client/client.ts";
import type { SubmissionListLine } from "../../../client/contract.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { atNode } from "../../../client/nodes.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { UnlessLimited } from "../../../shared/course/if-open.tsx";
import { SectionFilter, useSectionFilter } from "../../../shared/course/section-filter.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState, Skeleton } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { UnsentNotes } from "../annotations/unsent-notes.tsx";
import { ShowNamesDialog } from "../grading/show-names.tsx";
import { ChosenBar } from "../release/release-chosen.tsx";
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

export function Submissions() {
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const [filter, setFilter] = useState<Filter>("all");
  const [sort, setSort] = useState<Sort>("name");
  const [search, setSearch] = useState("");
  const [isShowingNames, setShowingNames] = useState(false);
  const [submitsFor, setSubmitsFor] = useState<SubmissionListLine | null>(null);
  const [chosenIds, setChosen] = useState<ReadonlySet<string>>(new Set());
  const course = useRead("courses.getCourse", { courseId });
  const section = useSectionFilter(courseId);
  const list = usePages("assignments.listSubmissions", { assignmentId, filter, sort, search, ...section });
  const pages = list.data?.pages ?? [];
  const head = pages.at(-1);
  const lines = pages.flatMap(({ items }) => items);
  // Lines that a filter has hidden are never released.
  const chosen = lines.filter(({ submissionId }) => submissionId !== null && chosenIds.has(submissionId));
  const mayManage = course.data?.mayManage === true && isOpen(course.data);

  const download = () =>
    void read("assignments.downloadSubmissions", { assignmentId, filter, search, ...section }).then(
      ({ url }) => location.assign(atNode(url)),
      (error: Error) => toast(text("downloadFailed", { reason: error.message })),
    );
  const shownFilters = filters.filter((each) => !head?.hidesNames || (each !== "late" && each !== "missing"));
  const hasWork = head !== undefined && head.counts.work > 0;
  const takesFiles = head?.assignment.state === "published" && head.assignment.filesMax > 0;
  const maySubmit = takesFiles && !head.hidesNames && course.data !== undefined && isOpen(course.data);

  return (
    <>
      <div className="stack">
        <ErrorNotice error={list.error} onRetry={() => void list.refetch()} />
        {head?.hidesNames && (
          <Notice title={text("grading.anonymous")}>
            <p>{text("grading.anonymousHint")}</p>
            {mayManage && (
              <div>
                <Button onPress={() => setShowingNames(true)}>{text("grading.showNames")}</Button>
              </div>
            )}
          </Notice>
        )}
        <UnsentNotes />
        <UnlessLimited>
          <ReleaseProgress assignmentId={assignmentId} mayManage={mayManage} />
        </UnlessLimited>
        {head !== undefined && head.counts.regradeRequests > 0 && filter !== "regrade_request" && (
          <Notice tone="warm">
            <p>
              {text("assignments.regradeRequests", { count: head.counts.regradeRequests })}{" "}
              <Button look="link" onPress={() => setFilter("regrade_request")}>
                {text("assignments.showRegradeRequests")}
              </Button>
            </p>
          </Notice>
        )}
        <div className="row grading-bar">
          {!head?.hidesNames && <SectionFilter courseId={courseId} />}
          <Select
            label={text("show")}
            value={filter}
            onChange={setFilter}
            options={shownFilters.map((value) => ({ value, label: text(`grading.filter.${value}`) }))}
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
          {hasWork && (
            <Button icon="download" onPress={download}>
              {text("grading.downloadAll")}
            </Button>
          )}
        </div>
        {head === undefined && list.error === null && <Skeleton lines={5} />}
        {head?.counts.all === 0 && (
          <EmptyState
            icon="grade"
            title={text("assignments.noSubmissions")}
            hint={text("assignments.noSubmissionsHint")}
          />
        )}
        {head !== undefined && head.counts.all > 0 && lines.length === 0 && (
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
      {submitsFor !== null && head !== undefined && (
        <SubmitForStudent
          assignment={head.assignment}
          line={submitsFor}
          onClose={() => setSubmitsFor(null)}
        />
      )}
      {isShowingNames && (
        <ShowNamesDialog assignmentId={assignmentId} onClose={() => setShowingNames(false)} />
      )}
    </>
  );
}
