/** One student's calculation for staff: with all grades, as the student sees it, or as it was finalized. */
import { type ReactNode, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { pointsText } from "../../../shared/numbers.ts";
import { Notice } from "../../../ui/notice.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { type Book, type Cell, cellIn, countedPoints, differsFromRecord, type Row } from "../book.ts";
import { Calculation, type Grades } from "../calculation.tsx";
import { gradeText } from "../grade-text.ts";

interface Props {
  readonly book: Book;
  readonly row: Row;
}

interface ViewsProps extends Props {
  readonly asStudent: Grades;
  /** What comes between the total and the grades. */
  readonly children: ReactNode;
}

export function CalculationViews({ book, row, asStudent, children }: ViewsProps) {
  const hasRecord = useCourse().mayManage && row.finalized !== null;
  const [view, setView] = useState<"all" | "student" | "record">("all");
  const views = hasRecord ? (["all", "student", "record"] as const) : (["all", "student"] as const);
  return (
    <>
      <div>
        <Segments
          label={text("show")}
          options={views.map((value) => ({ value, label: text(`calculation.view.${value}`) }))}
          value={view}
          onChange={setView}
        />
      </div>
      {hasRecord && view !== "student" && <Record book={book} row={row} isShown={view === "record"} />}
      {view === "all" && (
        <Calculation grades={{ ...asStudent, ...book, ...row }} hasLinks>
          {children}
        </Calculation>
      )}
      {view === "student" && <Calculation grades={asStudent} />}
    </>
  );
}

/** What has changed since the grades were finalized, and the recorded calculation if it `isShown`. */
function Record({ book, row, isShown }: Props & { readonly isShown: boolean }) {
  const record = useRead("grades.getFinalCalculation", {
    courseId: book.course.courseId,
    studentId: row.student.personId,
  });
  const shown = (cell: Cell | undefined) => {
    const points = countedPoints(cell);
    return points === null
      ? text(cell?.isExcused ? "gradebook.state.excused" : "gradebook.noGrade")
      : pointsText(points);
  };
  return (
    <Loaded of={record}>
      {(recorded) => {
        const titles = new Map(
          [...recorded.columns, ...book.columns].map(({ columnId, title }) => [columnId, title]),
        );
        const changes = [...titles].flatMap(([id, title]) => {
          const [before, after] = [
            shown(recorded.cells.find(({ columnId }) => columnId === id)),
            shown(cellIn(row, id)),
          ];
          return before === after
            ? []
            : [
                <li key={id}>
                  {title}: {text("cell.change", { before, after })}
                </li>,
              ];
        });
        return (
          <>
            {differsFromRecord(row) && (
              <Notice
                tone="warm"
                title={text("calculation.changed", {
                  before: gradeText(recorded.total),
                  after: gradeText(row.total),
                })}
              >
                {changes.length === 0 ? <p>{text("calculation.rulesChanged")}</p> : <ul>{changes}</ul>}
              </Notice>
            )}
            {isShown && recorded.overrideReason !== "" && (
              <p>{text("calculation.reason", { reason: recorded.overrideReason })}</p>
            )}
            {isShown && <Calculation grades={recorded} />}
          </>
        );
      }}
    </Loaded>
  );
}
