/** The grades of a course. Instructors see the gradebook; students see their own grades. */

import { Link } from "@tanstack/react-router";
import { useDeferredValue, useState } from "react";
import { Loaded, Paged } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { usePages, useRead } from "../../client/data.ts";
import { useCourse } from "../../shared/course/course-context.ts";
import { everyGroup, GroupFilter } from "../../shared/course/group-filter.tsx";
import { IfOpen, UnlessLimited, useIsLimited, useIsOpen } from "../../shared/course/if-open.tsx";
import { SectionFilter, useSectionFilter } from "../../shared/course/section-filter.tsx";
import { lazyPart } from "../../shared/lazy-part.ts";
import { useMedia } from "../../ui/media.ts";
import "../progress/progress.css";
import { Button } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/elements.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { text } from "../../ui/text.ts";
import { StudentGrades } from "./get-student-grades.tsx";
import { GradebookGrid } from "./gradebook-grid.tsx";
import { Corrections } from "./list-corrections.tsx";
import "./grades.css";
import "./messages.ts";
import { OneStudent } from "./one-student.tsx";
import { rowsUpTo } from "./paste.ts";
import { type OpenCell, SetGradeCellDialog } from "./set-grade-cells.tsx";
import { UnsavedNotice } from "./unsaved-notice.tsx";
import { GradeColumnDialog } from "./update-grade-column.tsx";
import { placeOf, useCellSaver } from "./use-cells.ts";

const CsvDialog = lazyPart(async () => (await import("./imports/csv-dialog.tsx")).CsvDialog);

export type Book = ReadOutput<"grades.getGradebook">;
export type Column = Book["columns"][number];
export type Row = ReadOutput<"grades.listGradebookRows">["items"][number];

export function GradesPage() {
  const course = useCourse();
  return course.mayTeach ? (
    <Gradebook courseId={course.courseId} />
  ) : (
    <StudentGrades courseId={course.courseId} />
  );
}

function Gradebook({ courseId }: { readonly courseId: string }) {
  const book = useRead("grades.getGradebook", { courseId });
  const isOpenCourse = useIsOpen();
  const { mayManage } = useCourse();
  const [open, setOpen] = useState<"column" | "csv" | null>(null);
  return (
    <section className="stack" aria-labelledby="gradebook">
      <div className="row row-apart">
        <h2 id="gradebook">{text("gradebook.title")}</h2>
        <div className="row">
          <UnlessLimited>
            <Link
              to="/courses/$courseId/grades/scheme"
              params={{ courseId }}
              className="button"
              data-look="plain"
            >
              {text("gradebook.scheme")}
            </Link>
          </UnlessLimited>
          <Button icon="download" onPress={() => setOpen("csv")}>
            {text(isOpenCourse ? "csv.button" : "csv.out")}
          </Button>
          <IfOpen>
            <UnlessLimited>
              <Button icon="plus" onPress={() => setOpen("column")}>
                {text("gradebook.addColumn")}
              </Button>
            </UnlessLimited>
          </IfOpen>
        </div>
      </div>
      {mayManage && isOpenCourse && <Corrections courseId={courseId} />}
      <Loaded of={book}>
        {(data) =>
          data.columns.length === 0 ? (
            <EmptyState
              icon="grade"
              title={text("gradebook.noColumns")}
              hint={text("gradebook.noColumnsText")}
            />
          ) : (
            <Lines book={data} />
          )
        }
      </Loaded>
      {open === "column" && <GradeColumnDialog courseId={courseId} onClose={() => setOpen(null)} />}
      {open === "csv" && <CsvDialog courseId={courseId} onClose={() => setOpen(null)} />}
    </section>
  );
}

function Lines({ book }: { readonly book: Book }) {
  const { courseId } = book.course;
  const [group, setGroup] = useState(everyGroup);
  const [typed, setTyped] = useState("");
  const search = useDeferredValue(typed);
  const section = useSectionFilter(courseId);
  const rows = usePages("grades.listGradebookRows", {
    courseId,
    search,
    ...section,
    ...(group === everyGroup ? {} : { groupId: group }),
  });
  const saver = useCellSaver(courseId);
  const isNarrow = useMedia(narrow);
  const isLimited = useIsLimited();
  const isOpenCourse = useIsOpen();
  const [column, setColumn] = useState<Column | null>(null);
  const [open, setOpen] = useState<OpenCell | null>(null);
  const isFiltered = search.trim() !== "" || group !== everyGroup || section.sectionId !== undefined;
  function details(row: Row, of: Column) {
    const cell = row.cells.find(({ columnId }) => columnId === of.columnId);
    if (cell !== undefined) setOpen({ cell, column: of, student: row.student });
  }
  const all = rows.data?.pages.flatMap(({ items }) => items) ?? [];
  return (
    <>
      <div className="progress-filters">
        <TextField label={text("progress.search")} type="search" value={typed} onChange={setTyped} />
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
      <Paged of={rows}>
        {(items: readonly Row[]) =>
          items.length === 0 ? (
            <EmptyState
              icon="people"
              title={text(isFiltered ? "progress.noneFound" : "noStudents")}
              hint={text(isFiltered ? "progress.noneFoundText" : "noStudentsHint")}
            />
          ) : isNarrow ? (
            <OneStudent book={book} rows={items} onDetails={details} />
          ) : (
            <>
              <p className="soft prose">{text(isOpenCourse ? "grid.hint" : "grid.hintArchived")}</p>
              <GradebookGrid
                book={book}
                rows={items}
                loadRows={(count) => rowsUpTo(rows, count)}
                saver={saver}
                {...(isOpenCourse && !isLimited ? { onColumn: setColumn } : {})}
                onDetails={details}
              />
            </>
          )
        }
      </Paged>
      {column !== null && (
        <GradeColumnDialog courseId={courseId} column={column} onClose={() => setColumn(null)} />
      )}
      {open !== null && <SetGradeCellDialog courseId={courseId} open={open} onClose={() => setOpen(null)} />}
    </>
  );
}

/** On a phone, the table would only have room for two columns. */
const narrow = "(width < 40rem)";
