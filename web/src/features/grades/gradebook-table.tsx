/** The students and their grades, with filters and the dialogs that open from them. */
import { useDeferredValue, useMemo, useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useCourse } from "../../shared/course/course-context.ts";
import { everyGroup, GroupFilter } from "../../shared/course/group-filter.tsx";
import { useIsOpen } from "../../shared/course/if-open.tsx";
import { SectionFilter, useSectionFilter } from "../../shared/course/section-filter.tsx";
import { lazyPart } from "../../shared/lazy-part.ts";
import { EmptyState } from "../../ui/elements.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { useMedia } from "../../ui/media.ts";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { type Book, type Column, cellIn, type Row } from "./book.ts";
import { type MenuChoice, useColumnMenu } from "./columns/use-column-menu.ts";
import { GradebookGrid } from "./grid/gradebook-grid.tsx";
import type { OpenCell } from "./set-grade-cells.tsx";
import { UnsavedNotice } from "./unsaved-notice.tsx";
import { placeOf, useCellSaver } from "./use-cells.ts";
import { useRows } from "./use-rows.ts";
import { filters, useView } from "./use-view.ts";

const OneStudent = lazyPart(async () => (await import("./one-student.tsx")).OneStudent);
const SetGradeCellDialog = lazyPart(async () => (await import("./set-grade-cells.tsx")).SetGradeCellDialog);
const ColumnDialog = lazyPart(async () => (await import("./columns/column-dialog.tsx")).ColumnDialog);
const EarlierMaximums = lazyPart(async () => (await import("./earlier-maximums.tsx")).EarlierMaximums);
const LockedGrades = lazyPart(async () => (await import("./unlock-grades.tsx")).LockedGrades);
const FigureDialog = lazyPart(async () => (await import("./figure-dialog.tsx")).FigureDialog);

/** On a phone, the table would only have room for two columns. */
const narrow = "(width < 40rem)";
const noRows: readonly Row[] = [];

type Open = MenuChoice | { readonly cell: OpenCell };

export function GradebookTable({
  book,
  onStudent,
}: {
  readonly book: Book;
  readonly onStudent: (studentId: string) => void;
}) {
  const { courseId } = book.course;
  const [group, setGroup] = useState(everyGroup);
  const [typed, setTyped] = useState("");
  const search = useDeferredValue(typed);
  const section = useSectionFilter(courseId);
  const loaded = useRows({
    courseId,
    search,
    ...section,
    ...(group === everyGroup ? {} : { groupId: group }),
  });
  const all = loaded.data ?? noRows;
  const { isWhole } = loaded;
  const { rows, layout, sorting, sortBy, isUnfinished, state, show } = useView(book, all, isWhole);
  const hasEarlierMaximums = useMemo(
    () => isWhole && all.some(({ cells }) => cells.some((cell) => cell.earlierPointsMax !== undefined)),
    [all, isWhole],
  );
  const hasLocks = useMemo(
    () => isWhole && all.some(({ cells }) => cells.some(({ lock }) => lock)),
    [all, isWhole],
  );
  const saver = useCellSaver(book, all.length);
  const isNarrow = useMedia(narrow);
  const isOpenCourse = useIsOpen();
  const { mayManage } = useCourse();
  const [open, setOpen] = useState<Open | null>(null);
  const close = () => setOpen(null);
  const isFiltered =
    search.trim() !== "" || group !== everyGroup || section.sectionId !== undefined || state !== "all";

  function onDetails(row: Row, column: Column) {
    const cell = cellIn(row, column.columnId);
    if (cell !== undefined) setOpen({ cell: { cell, column, student: row.student } });
  }
  const actionsOf = useColumnMenu(book, sortBy, setOpen);

  return (
    <>
      {mayManage && isOpenCourse && hasEarlierMaximums && <EarlierMaximums book={book} rows={all} />}
      {mayManage && isOpenCourse && hasLocks && !isFiltered && (
        <LockedGrades courseId={courseId} rows={all} />
      )}
      <div className="progress-filters gradebook-filters">
        <TextField label={text("progress.search")} type="search" value={typed} onChange={setTyped} />
        <Select
          label={text("show")}
          options={filters.map((value) => ({ value, label: text(`grid.filter.${value}`) }))}
          value={state}
          onChange={show}
        />
        <SectionFilter courseId={courseId} />
        <GroupFilter courseId={courseId} value={group} onChange={setGroup} />
      </div>
      {saver.unsaved.map((unsaved) => (
        <UnsavedNotice
          key={unsaved.cellChanges.map(placeOf).join()}
          unsaved={unsaved}
          saver={saver}
          rows={all}
        />
      ))}
      {isUnfinished && <Notice>{text("grid.unfinished")}</Notice>}
      <Loaded of={loaded}>
        {() => (
          <>
            {rows.length > 0 && isNarrow && (
              <OneStudent {...{ book, rows, actionsOf, onDetails, onStudent }} columns={layout.columns} />
            )}
            {rows.length > 0 && !isNarrow && (
              <GradebookGrid
                {...{ book, layout, rows, sorting, isWhole, saver, actionsOf, onDetails, onStudent }}
                isReadOnly={!isOpenCourse}
              />
            )}
            {rows.length === 0 && isWhole ? (
              <EmptyState
                icon="people"
                title={text(isFiltered ? "progress.noneFound" : "noStudents")}
                hint={text(isFiltered ? "progress.noneFoundText" : "noStudentsHint")}
              />
            ) : (
              <p className="faint">
                <span role="status">
                  {text(isWhole ? "grid.count" : "grid.loading", { count: rows.length })}
                </span>{" "}
                {isOpenCourse && text("grid.seenWithWork")}{" "}
                {!isNarrow && text(isOpenCourse ? "grid.hint" : "grid.hintArchived")}
              </p>
            )}
            {!isWhole && <ErrorNotice error={loaded.error} onRetry={() => void loaded.refetch()} />}
          </>
        )}
      </Loaded>
      {open !== null && "column" in open && (
        <ColumnDialog {...open} {...{ book, rows, isWhole, saver }} onClose={close} />
      )}
      {open !== null && "cell" in open && (
        <SetGradeCellDialog courseId={courseId} open={open.cell} onClose={close} />
      )}
      {open !== null && "figure" in open && (
        <FigureDialog {...open} {...{ courseId, rows, isWhole }} onClose={close} />
      )}
    </>
  );
}
