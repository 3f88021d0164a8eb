/** Each student's course grade, with the way to its calculation and to an override. */
import { useState } from "react";
import { foldText } from "../../../../../src/base/folding.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { StudentName } from "../../../shared/people/student-name.tsx";
import { Button } from "../../../ui/button.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import type { Book, Row } from "../book.ts";
import { gradeText } from "../grade-text.ts";
import { StudentPanel } from "../student/student-panel.tsx";
import { type Override, OverrideDialog } from "./override-total.tsx";
import "../settings-messages.ts";

const rowsAtFirst = 20;
/** In percentage points. */
const closeToLimit = 0.5;

interface Props {
  readonly book: Book;
  readonly rows: readonly Row[];
}

export function StudentList({ book, rows, overrides }: Props & { readonly overrides: readonly Override[] }) {
  const [search, setSearch] = useState("");
  const [view, setView] = useState<"all" | "close" | "overridden">("all");
  const views = {
    all: () => true,
    close: ({ total: { percent } }: Row) =>
      book.scheme.letters.some(
        ({ from }) => percent !== null && percent < from && percent >= from - closeToLimit,
      ),
    overridden: (row: Row) => row.total.calculated !== null,
  };
  const found = rows.filter(
    (row) => views[view](row) && foldText(row.student.name).includes(foldText(search)),
  );
  return (
    <>
      <div className="progress-filters">
        <TextField label={text("name")} type="search" value={search} onChange={setSearch} />
        <Select
          label={text("show")}
          options={(["all", "close", "overridden"] as const).map((value) => ({
            value,
            label: text(`final.show.${value}`),
          }))}
          value={view}
          onChange={setView}
        />
      </div>
      {found.length === 0 ? (
        <p className="soft">{text("progress.noneFound")}</p>
      ) : (
        <GradeTable book={book} rows={found} overrides={overrides} />
      )}
    </>
  );
}

/** With `overrides`, the instructor can change them here. Without, it compares the grades with the record. */
export function GradeTable({ book, rows, overrides }: Props & { readonly overrides?: readonly Override[] }) {
  const isOpenCourse = useIsOpen();
  const [count, setCount] = useState(rowsAtFirst);
  const [open, setOpen] = useState<{ readonly dialog: "total" | "override"; readonly row: Row } | null>(null);
  const overrideOf = (row: Row) => overrides?.find(({ studentId }) => studentId === row.student.personId);
  const recorded = {
    title: text("calculation.view.record"),
    cell: ({ finalized }: Row) => (
      <bdi className="number">{finalized === null ? text("final.joinedSince") : gradeText(finalized)}</bdi>
    ),
  };
  const override = {
    title: text("override.column"),
    align: "end" as const,
    cell: (row: Row) => (
      <div className="row override-cell">
        <span className="soft">{overrideOf(row)?.reason}</span>
        {isOpenCourse && (
          <Button
            look="link"
            aria-label={text("override.title", { student: row.student.name })}
            onPress={() => setOpen({ dialog: "override", row })}
          >
            {text("override.column")}
          </Button>
        )}
      </div>
    ),
  };
  return (
    <>
      <Table
        caption={text(overrides ? "final.courseGrades" : "final.differences")}
        rows={rows.slice(0, count)}
        keyOf={({ student }) => student.personId}
        columns={[
          {
            title: text("gradebook.student"),
            isLead: true,
            cell: ({ student }) => <StudentName {...student} />,
          },
          overrides
            ? {
                title: text("final.calculated"),
                cell: ({ total }) => <bdi className="number">{gradeText(total.calculated ?? total)}</bdi>,
              }
            : recorded,
          {
            title: text(overrides ? "final.grade" : "gradeStats.now"),
            cell: (row) => (
              <Button
                look="link"
                aria-label={text("calculation.open", {
                  student: row.student.name,
                  grade: gradeText(row.total),
                })}
                onPress={() => setOpen({ dialog: "total", row })}
              >
                <bdi className="number">{gradeText(row.total)}</bdi>
              </Button>
            ),
          },
          ...(overrides ? [override] : []),
        ]}
      />
      {rows.length > count && (
        <div>
          <Button onPress={() => setCount(count * 5)}>{text("more")}</Button>
        </div>
      )}
      {open?.dialog === "total" && (
        <StudentPanel
          courseId={book.course.courseId}
          studentId={open.row.student.personId}
          onClose={() => setOpen(null)}
        />
      )}
      {open?.dialog === "override" && (
        <OverrideDialog
          book={book}
          row={open.row}
          override={overrideOf(open.row)}
          onClose={() => setOpen(null)}
        />
      )}
    </>
  );
}
