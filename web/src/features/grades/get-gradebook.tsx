/** The grades of a course. Instructors see the gradebook; students see their own grades. */

import { Link, useNavigate, useSearch } from "@tanstack/react-router";
import { useCallback, useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useRead } from "../../client/data.ts";
import { useCourse } from "../../shared/course/course-context.ts";
import { IfOpen, UnlessLimited, useIsOpen } from "../../shared/course/if-open.tsx";
import { lazyPart } from "../../shared/lazy-part.ts";
import "../progress/progress.css";
import { Button } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { GradebookTable } from "./gradebook-table.tsx";
import "./grades.css";
import "./messages.ts";

const GradeColumnDialog = lazyPart(async () => (await import("./update-grade-column.tsx")).GradeColumnDialog);

const StudentGrades = lazyPart(async () => (await import("./get-student-grades.tsx")).StudentGrades);
const StudentPanel = lazyPart(async () => (await import("./student/student-panel.tsx")).StudentPanel);
const CsvDialog = lazyPart(async () => (await import("./imports/csv-dialog.tsx")).CsvDialog);

/** With more columns and subtotals than fit a normal page, the gradebook fills the screen. */
const columnsInPageMax = 7;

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
  const { student: studentId } = useSearch({ strict: false });
  const navigate = useNavigate();
  const showStudent = useCallback(
    (student?: string) =>
      void navigate({
        to: "/courses/$courseId/grades",
        params: { courseId },
        search: (others) => ({ ...others, student }),
        replace: true,
        resetScroll: false,
      }),
    [navigate, courseId],
  );
  const isWide =
    book.data !== undefined &&
    book.data.columns.length + book.data.scheme.categories.length > columnsInPageMax;
  return (
    <section className={isWide ? "stack gradebook-wide" : "stack"} aria-labelledby="gradebook">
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
          {mayManage && (
            <Link
              to="/courses/$courseId/grades/final"
              params={{ courseId }}
              className="button"
              data-look="plain"
            >
              {text("final.title")}
            </Link>
          )}
        </div>
      </div>
      <Loaded of={book}>
        {(data) =>
          data.columns.length === 0 ? (
            <EmptyState
              icon="grade"
              title={text("gradebook.noColumns")}
              hint={text("gradebook.noColumnsText")}
            />
          ) : (
            <GradebookTable book={data} onStudent={showStudent} />
          )
        }
      </Loaded>
      {open === "column" && <GradeColumnDialog courseId={courseId} onClose={() => setOpen(null)} />}
      {open === "csv" && <CsvDialog courseId={courseId} onClose={() => setOpen(null)} />}
      {studentId && (
        <StudentPanel
          key={studentId}
          courseId={courseId}
          studentId={studentId}
          onClose={() => showStudent()}
        />
      )}
    </section>
  );
}
