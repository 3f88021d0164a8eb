/** Shows whose released grades a command would change, before and after, and asks. */
import "./grade-changes.css";
import type { GradeChanges } from "../../client/contract.ts";
import type { GradeQuestion } from "../../client/grade-changes.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Table } from "../../ui/table.tsx";
import { addMessages, locale, text } from "../../ui/text.ts";
import messages from "../en/grade-changes.json";
import { percentText } from "../numbers.ts";
import { pointsText } from "./points-text.ts";

addMessages(messages);

export function GradeChangesDialog({ changes, answer }: GradeQuestion) {
  const { gradeCount, totalCount, anonymousWork } = changes;
  const titles = new Intl.ListFormat(locale).format(anonymousWork.map(({ title }) => title));
  const isNotified =
    anonymousWork.length > 0 || changes.grades.some(({ pointsAfter }) => pointsAfter !== null);
  return (
    <Dialog title={titleOf(changes)} isOpen={true} onClose={() => answer(false)} role="alertdialog">
      <p>{text(isNotified ? "gradeChanges.notified" : "gradeChanges.notNotified")}</p>
      {anonymousWork.length > 0 && <Notice tone="warm">{text("gradeChanges.anonymous", { titles })}</Notice>}
      {gradeCount + totalCount > 0 && (
        <div className="stack grade-changes">
          {gradeCount > 0 && <Grades changes={changes} />}
          {gradeCount > 0 && totalCount > 0 && <h3>{text("gradeChanges.totalsCaption")}</h3>}
          {totalCount > 0 && <Totals changes={changes} />}
        </div>
      )}
      <div className="dialog-actions">
        <Button onPress={() => answer(false)} autoFocus>
          {text("cancel")}
        </Button>
        <Button look="primary" onPress={() => answer(true)}>
          {text("gradeChanges.accept")}
        </Button>
      </div>
    </Dialog>
  );
}

function titleOf({ gradeCount, totalCount }: GradeChanges): string {
  if (gradeCount > 0) return text("gradeChanges.grades", { count: gradeCount });
  return totalCount > 0 ? text("gradeChanges.totals", { count: totalCount }) : text("gradeChanges.maybe");
}

function Grades({ changes: { grades, gradeCount } }: { readonly changes: GradeChanges }) {
  return (
    <ChangeTable
      caption={text("gradeChanges.gradesCaption")}
      count={gradeCount}
      rows={grades.map((row) => ({
        ...row,
        key: `${row.studentId} ${row.activityId}`,
        before: gradeText(row.pointsBefore, row.pointsMaxBefore),
        after: gradeText(row.pointsAfter, row.pointsMaxAfter),
      }))}
    />
  );
}

function Totals({ changes: { totals, totalCount } }: { readonly changes: GradeChanges }) {
  return (
    <ChangeTable
      caption={text("gradeChanges.totalsCaption")}
      count={totalCount}
      rows={totals.map((row) => ({
        key: row.studentId,
        studentName: row.studentName,
        before: totalText(row.percentBefore, row.letterBefore),
        after: totalText(row.percentAfter, row.letterAfter),
      }))}
    />
  );
}

interface Row {
  readonly key: string;
  readonly studentName: string;
  /** The title of the graded work. A course total has none. */
  readonly title?: string;
  readonly before: string;
  readonly after: string;
}

function ChangeTable({
  caption,
  rows,
  count,
}: {
  readonly caption: string;
  readonly rows: readonly Row[];
  readonly count: number;
}) {
  const work = { title: text("gradeChanges.work"), cell: (row: Row) => <bdi>{row.title}</bdi> };
  return (
    <>
      <Table
        caption={caption}
        rows={rows}
        keyOf={({ key }) => key}
        columns={[
          { title: text("gradeChanges.student"), isLead: true, cell: (row) => <bdi>{row.studentName}</bdi> },
          ...(rows[0]?.title === undefined ? [] : [work]),
          { title: text("gradeChanges.before"), align: "end", cell: (row) => row.before },
          { title: text("gradeChanges.after"), align: "end", cell: (row) => <strong>{row.after}</strong> },
        ]}
      />
      {count > rows.length && (
        <p className="soft">{text("gradeChanges.more", { count: count - rows.length })}</p>
      )}
    </>
  );
}

function gradeText(points: number | null, max: number): string {
  if (points === null) return text("gradeChanges.none");
  return text("gradeChanges.points", { points: pointsText(points), max: pointsText(max) });
}

function totalText(percent: number | null, letter: string | null): string {
  if (percent === null) return letter ?? text("gradeChanges.none");
  return letter === null
    ? percentText(percent)
    : text("gradeChanges.total", { percent: percentText(percent), letter });
}

declare module "../../ui/text.ts" {
  interface Catalogs {
    gradeChanges: typeof messages;
  }
}
