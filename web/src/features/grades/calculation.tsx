/** How a student's total comes about. Students, observers, instructors and the record of final grades all show this. */
import type { ReactNode } from "react";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { percentText, pointsText } from "../../shared/numbers.ts";
import { Badge } from "../../ui/elements.tsx";
import { inOneLine } from "../../ui/list-text.ts";
import { Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import { type Book, type Cell, type Column, type CourseGrade, hasState, type Row } from "./book.ts";
import { absenceRuleText, ranksText, replacesText } from "./grade-text.ts";
import "./calculation-messages.ts";

export interface Grades extends Pick<Book, "scheme" | "columns"> {
  readonly cells: readonly Cell[];
  /** Null if the course doesn't show totals. */
  readonly total: Row["total"] | null;
  readonly lateDaysInAll?: number | null;
  readonly lateDaysLeft?: number | null;
}

interface CalculationProps {
  readonly grades: Grades;
  /** Whether the titles lead to the work. */
  readonly hasLinks?: boolean;
  /** Replaces a cell's points, with a field for example. */
  readonly pointsOf?: ((cell: Cell, column: Column) => ReactNode) | undefined;
  /** Shown below the total. */
  readonly children?: ReactNode;
}

export function Calculation(props: CalculationProps) {
  const { scheme, columns, cells } = props.grades;
  const categoryOf = new Map(columns.map(({ columnId, categoryId }) => [columnId, categoryId]));
  // In the order of the grading scheme. Grades without a category come last.
  const groups = [...scheme.categories, null].flatMap((category) => {
    const own = cells.filter(
      ({ columnId }) => (categoryOf.get(columnId) ?? null) === (category?.categoryId ?? null),
    );
    const isToCome = scheme.method === "weighted" && (category?.weight ?? 0) > 0;
    return own.length > 0 || isToCome ? [{ category, cells: own }] : [];
  });
  return (
    <>
      <TotalCard grades={props.grades} />
      {props.children}
      {groups.map((group) => (
        <Group key={group.category?.categoryId ?? "none"} {...props} {...group} />
      ))}
    </>
  );
}

function TotalCard({ grades }: { readonly grades: Grades }) {
  const { total, scheme, lateDaysLeft = null } = grades;
  const lateDays = lateDaysLeft !== null && (
    <p className="soft">
      {text("myGrades.lateDays", { left: lateDaysLeft, count: grades.lateDaysInAll ?? scheme.lateDays })}{" "}
      {scheme.lateDaysEach !== null && text("myGrades.lateDaysEach", { count: scheme.lateDaysEach })}
    </p>
  );
  if (total === null)
    return (
      <>
        <p className="soft">{text("myGrades.noTotal")}</p>
        {lateDays}
      </>
    );
  const calculated = total.calculated ?? total;
  const { absences } = total;
  const earned = absences?.percentBefore ?? calculated.percent;
  return (
    <div className="card stack-tight total-card">
      <div className="total-figures">
        <TotalFigure
          label={text(total.calculated === null ? "myGrades.total" : "myGrades.overridden")}
          grade={total}
        />
        {total.calculated !== null && <TotalFigure label={text("final.calculated")} grade={calculated} />}
        {total.calculated === null && (
          <TotalFigure label={text("gradebook.ifNothingMore")} grade={total.ifNothingMore} />
        )}
      </div>
      {earned !== null && (
        <p className="number">{text("myGrades.sum", { sum: sumText(scheme, total, earned) })}</p>
      )}
      {earned !== null && absences !== undefined && absences.deduction > 0 && (
        <p className="number">
          {text("myGrades.afterAbsences", {
            before: percentText(earned),
            deduction: percentText(Math.min(earned, absences.deduction)),
            after: percentText(calculated.percent ?? 0),
          })}
        </p>
      )}
      {total.calculated === null && (
        <p className="soft prose">{text(`myGrades.explain.${scheme.missing}`)}</p>
      )}
      {scheme.absences && absences && (
        <p className="soft prose">
          {text("myGrades.absences", { absences: absences.count, allowed: scheme.absences.allowed })}{" "}
          {absenceRuleText(scheme.absences)}
        </p>
      )}
      {lateDays}
    </div>
  );
}

function TotalFigure({
  label,
  grade: { percent, letter },
}: {
  readonly label: string;
  readonly grade: CourseGrade;
}) {
  return (
    <div>
      <p className="soft">{label}</p>
      <p className="total-figure number">
        {percent === null ? "–" : percentText(percent)}
        {letter !== null && (
          <Badge>
            <bdi>{letter}</bdi>
          </Badge>
        )}
      </p>
    </div>
  );
}

/** The last step of the calculation, which a student can check with a calculator. */
function sumText({ method }: Book["scheme"], { categories }: Row["total"], percent: number): string {
  const sum = (part: "points" | "pointsMax") =>
    pointsText(categories.reduce((all, each) => all + each[part], 0));
  const steps =
    method === "points"
      ? text("myGrades.pointsOf", { points: sum("points"), pointsMax: sum("pointsMax") })
      : categories
          .flatMap((each) =>
            each.percent === null || each.share === 0
              ? []
              : `${percentText(each.percent)} × ${percentText(each.share)}`,
          )
          .join(" + ");
  return `${steps} = ${percentText(percent)}`;
}

type Category = Book["scheme"]["categories"][number];

function Group({
  grades,
  category,
  cells,
  hasLinks,
  pointsOf,
}: CalculationProps & { readonly category: Category | null; readonly cells: readonly Cell[] }) {
  const columnOf = new Map(grades.columns.map((column) => [column.columnId, column]));
  const total = grades.total?.categories.find((each) => each.categoryId === (category?.categoryId ?? null));
  const title = category?.title ?? (grades.scheme.categories.length > 0 ? text("myGrades.other") : null);
  const weight = grades.scheme.method === "weighted" ? category?.weight : undefined;
  const ranks = ranksText(grades.scheme, category?.rankWeights);
  const rows = cells.flatMap((cell) => {
    const column = columnOf.get(cell.columnId);
    return column === undefined || cell.isUnassigned ? [] : [{ cell, column }];
  });
  return (
    <div className="stack-tight">
      {title !== null && (
        <div>
          <div className="row row-apart">
            <h3>{title}</h3>
            {total?.percent != null && <strong className="number">{percentText(total.percent)}</strong>}
          </div>
          <p className="soft">
            {inOneLine(
              total?.percent != null &&
                !ranks &&
                text("myGrades.pointsOf", {
                  points: pointsText(total.points),
                  pointsMax: pointsText(total.pointsMax),
                }),
              weight !== undefined && text("myGrades.weight", { percent: percentText(weight) }),
              weight !== undefined &&
                total?.percent != null &&
                total.share !== weight &&
                text("myGrades.share", { percent: percentText(total.share) }),
              (category?.dropLowest ?? 0) > 0 && text("myGrades.drops", { count: category?.dropLowest ?? 0 }),
              ranks,
              rows.length === 0 && text("myGrades.none"),
            )}
          </p>
        </div>
      )}
      {rows.length > 0 && (
        <Table
          caption={title ?? text("myGrades.grades")}
          rows={rows}
          keyOf={({ cell }) => cell.columnId}
          columns={[
            {
              title: text("myGrades.what"),
              isLead: true,
              cell: ({ column }) => (
                <span className="calculation-title">
                  {column.work === null || !hasLinks ? (
                    column.title
                  ) : (
                    <PlaceLink href={column.work.path}>
                      <bdi>{column.title}</bdi>
                    </PlaceLink>
                  )}
                </span>
              ),
            },
            {
              title: text("myGrades.points"),
              align: "end",
              cell: ({ cell, column }) => {
                const points = cell.curvedPoints ?? cell.points;
                return (
                  <span className="number calculation-points">
                    {pointsOf?.(cell, column) ?? (points === null ? "–" : pointsText(points))}
                    {column.pointsMax > 0 && ` / ${pointsText(column.pointsMax)}`}
                  </span>
                );
              },
            },
            { title: text("status"), cell: ({ cell, column }) => statusText(cell, column, grades.columns) },
          ]}
        />
      )}
    </div>
  );
}

function statusText(cell: Cell, column: Column, columns: readonly Column[]): string {
  const { fate, points, curvedPoints, countsAs, lateDays, isToGrade, isLate } = cell;
  const { title = "" } = columns.find(({ columnId }) => columnId === cell.replacedBy) ?? {};
  return inOneLine(
    fate === "ungraded" && isToGrade
      ? text("myGrades.awaitsGrade")
      : text(`gradebook.fate.${fate}`, { title }),
    replacesText(column, columns),
    countsAs !== undefined &&
      text("myGrades.countsAs", {
        points: pointsText(countsAs.points),
        pointsMax: pointsText(countsAs.pointsMax),
      }),
    cell.rankShare !== undefined && text("myGrades.rankShare", { percent: percentText(cell.rankShare) }),
    column.hidesNames && fate === "ungraded" && !isToGrade && !cell.isOwed && text("gradebook.hidesNames"),
    hasState(cell, "unreleased") && text("gradebook.state.unreleased"),
    lateDays
      ? text("gradebook.lateDays", { count: lateDays })
      : isLate === true && text("gradebook.state.late"),
    curvedPoints !== undefined &&
      points !== null &&
      text("myGrades.curvedFrom", { points: pointsText(points) }),
  );
}
