/** Lets a student try grades that they might get. It uses the server's calculation, and saves nothing. */
import { useState } from "react";
import { calculator } from "../../../../src/shared/grade-totals/calculation.ts";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import type { Cell, Column } from "./book.ts";
import { Calculation, type Grades } from "./calculation.tsx";
import { readTyped } from "./cell-text.ts";

export function WhatIf({ grades }: { readonly grades: Grades }) {
  const [typed, setTyped] = useState<Readonly<Record<string, string>>>({});
  const { columns, cells } = withWorkToCome(grades);
  const readOf = ({ columnId, pointsMax }: Column) => readTyped(typed[columnId] ?? "", pointsMax);
  const tried = cells.map((cell) => {
    const column = columns.find(({ columnId }) => columnId === cell.columnId);
    const read = column && readOf(column);
    if (read === undefined || "problem" in read || read.points === null) return cell;
    return {
      ...cell,
      points: read.points,
      isReleased: true,
      isMissing: false,
      isOwed: false,
      isExcused: false,
    };
  });
  function field(cell: Cell, column: Column) {
    const read = readOf(column);
    const problem = "problem" in read ? read.problem : null;
    return (
      <>
        {problem !== null && (
          <span className="field-error" role="alert">
            {text(problem === "number" ? "whatIf.number" : `grid.problem.${problem}`)}
          </span>
        )}
        <input
          className="input what-if"
          data-unkept=""
          data-invalid={problem ?? undefined}
          inputMode="decimal"
          aria-label={text("whatIf.field", { title: column.title })}
          aria-invalid={problem !== null}
          placeholder={String(cell.points ?? "")}
          value={typed[column.columnId] ?? ""}
          onChange={({ target }) => setTyped({ ...typed, [column.columnId]: target.value })}
        />
      </>
    );
  }
  return (
    <div className="stack what-if-page">
      <Notice>{text("whatIf.hint")}</Notice>
      <Calculation
        grades={{
          ...grades,
          columns,
          ...calculator({ ...grades, columns })(tried, null, grades.total?.absences?.count),
        }}
        pointsOf={field}
      />
    </div>
  );
}

/** Adds a column out of 100 for each weighted category that has none yet, such as a final exam that isn't published. */
function withWorkToCome({ scheme, columns, cells }: Grades) {
  const toCome = scheme.categories.filter(
    ({ categoryId, weight }) =>
      scheme.method === "weighted" &&
      weight > 0 &&
      !columns.some((column) => column.categoryId === categoryId && column.counts),
  );
  const added = toCome.map(
    ({ categoryId, title }): Column => ({
      ...{ columnId: categoryId, categoryId, title, pointsMax: 100, counts: true, posted: true },
      ...{ assignmentId: null, dueAt: null, curve: null, hidesNames: false, work: null },
    }),
  );
  const empty = {
    points: null,
    isOverride: false,
    isReleased: false,
    isMissing: false,
    isExcused: false,

    version: 1,
  };
  return {
    columns: [...columns, ...added],
    cells: [...cells, ...added.map(({ columnId }) => ({ ...empty, columnId }))],
  };
}
