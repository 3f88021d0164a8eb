/** A student's grades in a course and how the total is calculated, for the student or an observer. */

import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Badge, EmptyState } from "../../ui/elements.tsx";
import { Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import "./grades.css";
import "./messages.ts";
import { percentText, pointsText } from "../../shared/numbers.ts";

type Grades = ReadOutput<"grades.getStudentGrades">;
type Cell = Grades["cells"][number];

export function StudentGrades({
  courseId,
  observed,
}: {
  readonly courseId: string;
  /** The student that an observer looks at; absent for the person's own grades. */
  readonly observed?: { readonly personId: string; readonly name: string };
}) {
  const grades = useRead("grades.getStudentGrades", {
    courseId,
    ...(observed === undefined ? {} : { studentId: observed.personId }),
  });
  return (
    <section className="stack" aria-labelledby="my-grades">
      <h2 id="my-grades">
        {observed === undefined ? text("myGrades.title") : text("myGrades.of", { name: observed.name })}
      </h2>
      <Loaded of={grades}>
        {(data) =>
          data.columns.length === 0 ? (
            <EmptyState icon="grade" title={text("myGrades.none")} hint={text("myGrades.noneText")} />
          ) : (
            <>
              <TotalCard grades={data} />
              {groupsOf(data).map(([categoryId, cells]) => (
                <Group
                  key={categoryId ?? "none"}
                  grades={data}
                  categoryId={categoryId}
                  cells={cells}
                  isObserved={observed !== undefined}
                />
              ))}
            </>
          )
        }
      </Loaded>
    </section>
  );
}

function TotalCard({ grades: { total } }: { readonly grades: Grades }) {
  if (total === null) return <p className="soft">{text("myGrades.noTotal")}</p>;
  return (
    <div className="card total-card">
      <p className="soft">{text("myGrades.total")}</p>
      <p className="total-figure number">
        {total.percent === null ? text("myGrades.nothing") : percentText(total.percent)}
        {total.letter !== null && <Badge tone="accent">{total.letter}</Badge>}
      </p>
      <p className="soft prose">{text("myGrades.explain")}</p>
    </div>
  );
}

/** In the order of the grading scheme. Grades without a category come last. */
function groupsOf({
  columns,
  cells,
  scheme,
}: Grades): readonly (readonly [string | null, readonly Cell[]])[] {
  const categoryOf = new Map(columns.map(({ columnId, categoryId }) => [columnId, categoryId]));
  const order = [...scheme.categories.map(({ categoryId }) => categoryId), null];
  return order.flatMap((categoryId) => {
    const own = cells.filter(({ columnId }) => (categoryOf.get(columnId) ?? null) === categoryId);
    return own.length === 0 ? [] : [[categoryId, own] as const];
  });
}

function Group({
  grades,
  categoryId,
  cells,
  isObserved,
}: {
  readonly grades: Grades;
  readonly categoryId: string | null;
  readonly cells: readonly Cell[];
  readonly isObserved: boolean;
}) {
  const columnOf = new Map(grades.columns.map((column) => [column.columnId, column]));
  const category = grades.scheme.categories.find((each) => each.categoryId === categoryId);
  const total = grades.total?.categories.find((each) => each.categoryId === categoryId);
  const title = category?.title ?? (grades.scheme.categories.length > 0 ? text("myGrades.other") : null);
  return (
    <div className="stack-tight">
      {title !== null && (
        <div className="row row-apart">
          <h3>{title}</h3>
          {total?.percent != null && (
            <p className="number">
              <strong>{percentText(total.percent)}</strong>{" "}
              <span className="soft">{text("myGrades.share", { percent: percentText(total.share) })}</span>
            </p>
          )}
        </div>
      )}
      <Table
        caption={title ?? text("myGrades.grades")}
        rows={cells}
        keyOf={({ columnId }) => columnId}
        columns={[
          {
            title: text("myGrades.what"),
            isLead: true,
            cell: ({ columnId }) => {
              const column = columnOf.get(columnId);
              if (column?.work == null || isObserved) return column?.title;

              return (
                <PlaceLink href={column.work.path}>
                  <bdi>{column.title}</bdi>
                </PlaceLink>
              );
            },
          },
          {
            title: text("myGrades.points"),
            align: "end",
            cell: ({ columnId, points }) => {
              const max = columnOf.get(columnId)?.pointsMax ?? 0;
              return (
                <span className="number">
                  {points === null ? "–" : pointsText(points)}
                  {max > 0 && ` / ${pointsText(max)}`}
                </span>
              );
            },
          },
          { title: text("status"), cell: ({ fate }) => text(`gradebook.fate.${fate}`) },
        ]}
      />
    </div>
  );
}
