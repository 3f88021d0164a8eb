/** Asks what to do with grades that were entered in the gradebook before their column got another maximum. */
import { useMemo } from "react";
import { useCommand } from "../../client/data.ts";
import "../../shared/grading/grading-messages.ts";
import { pointsText } from "../../shared/numbers.ts";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import type { Book, Row } from "./book.ts";
import "./settings-messages.ts";

export function EarlierMaximums({ book, rows }: { readonly book: Book; readonly rows: readonly Row[] }) {
  const { run, isPending, error } = useCommand("grades.updateGradeColumn");
  const byColumn = useMemo(
    () =>
      Map.groupBy(
        rows.flatMap(({ cells }) => cells.filter((cell) => cell.earlierPointsMax !== undefined)),
        ({ columnId }) => columnId,
      ),
    [rows],
  );
  const decide = (columnId: string, scalesGrades: boolean) =>
    run({ courseId: book.course.courseId, columnId, scalesGrades }).then(
      () => toast(text("column.saved")),
      // The error appears in the notice.
      () => {},
    );
  return book.columns.map(({ columnId, title, pointsMax }) => {
    const cells = byColumn.get(columnId) ?? [];
    const values = {
      title,
      count: cells.length,
      now: pointsText(pointsMax),
      before: pointsText(cells[0]?.earlierPointsMax ?? 0),
    };
    return (
      cells.length > 0 && (
        <Notice key={columnId} tone="warm" title={text("column.earlierMax", values)}>
          <ErrorNotice error={error} />
          <div className="row">
            <Button isDisabled={isPending} onPress={() => void decide(columnId, true)}>
              {text("grading.scale.yes")}
            </Button>
            <Button isDisabled={isPending} onPress={() => void decide(columnId, false)}>
              {text("grading.scale.no")}
            </Button>
          </div>
        </Notice>
      )
    );
  });
}
