/** The dialogs that a column's menu opens. */
import type { ReactNode } from "react";
import { useCommand } from "../../../client/data.ts";
import { releaseDialogs } from "../../../shared/work/release-dialogs.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog, Dialog } from "../../../ui/dialog.tsx";
import { Skeleton } from "../../../ui/elements.tsx";
import { listText } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { type Book, type Column, cellIn, hasState, type Row } from "../book.ts";
import { ColumnCurveDialog } from "../final/curve-grade-column.tsx";
import { GradeColumnDialog } from "../update-grade-column.tsx";
import type { CellSaver } from "../use-cells.ts";
import type { ColumnAction } from "./use-column-menu.ts";
import "../settings-messages.ts";

const namesMax = 20;

interface Props {
  readonly book: Book;
  readonly column: Column;
  /** The students that the gradebook shows. */
  readonly rows: readonly Row[];
  /** False while more students are loading. */
  readonly isWhole: boolean;
  readonly saver: CellSaver;
  readonly onClose: () => void;
}

export function ColumnDialog({ action, ...props }: Props & { readonly action: ColumnAction }) {
  const { book, column, onClose } = props;
  if (action === "curve") return <ColumnCurveDialog book={book} column={column} onClose={onClose} />;
  if (action === "release") return <Release {...props} />;
  if (action === "zeros") return <GiveZeros {...props} />;
  return <GradeColumnDialog courseId={book.course.courseId} column={column} onClose={onClose} />;
}

/** Shows the same release dialog as the work's own page. If the work has nothing to release, the column itself may still be hidden. */
function Release(props: Props) {
  const { column, onClose } = props;
  const OwnDialog = releaseDialogs.get(column.work?.kind ?? "");
  const count = props.rows
    .map((row) => cellIn(row, column.columnId))
    .filter((cell) => hasState(cell, "overridden") && hasState(cell, "unreleased")).length;
  const fallback =
    column.posted && count === 0 ? (
      <Note {...props}>
        <p>{text("column.nothingToRelease")}</p>
      </Note>
    ) : (
      <ShowColumn {...props} count={count} />
    );
  return OwnDialog ? (
    <OwnDialog activityId={column.columnId} fallback={fallback} onClose={onClose} />
  ) : (
    fallback
  );
}

/** `count` is the number of grades that were entered here and aren't released. */
function ShowColumn({
  book,
  column: { columnId, title, posted },
  count,
  onClose,
}: Props & { readonly count: number }) {
  const update = useCommand("grades.updateGradeColumn");
  return (
    <ConfirmDialog
      title={text("column.releaseTitle", { column: title })}
      isOpen
      onClose={onClose}
      confirmLabel={text("grid.release")}
      cancelLabel={text("cancel")}
      onConfirm={async (key) => {
        await update.run(
          { courseId: book.course.courseId, columnId, posted: true, releasesEntered: count > 0 },
          key,
        );
        toast(text("column.saved"));
      }}
    >
      {!posted && <p>{text("column.releaseText")}</p>}
      {count > 0 && <p>{text("column.releaseEntered")}</p>}
    </ConfirmDialog>
  );
}

/** The zeros are saved like pasted grades, so they can be undone. Unlike those, they only count while the work is missing. */
function GiveZeros(props: Props) {
  const { column, rows, isWhole, saver, onClose } = props;
  const isInPerson = column.work?.isInPerson === true;
  // Lyceum can't know who came to an exam. Once it has grades, those without a paper probably didn't.
  const wasHeld = isInPerson && rows.some((row) => typeof cellIn(row, column.columnId)?.points === "number");
  const zeros = rows.flatMap((row) => {
    const cell = cellIn(row, column.columnId);
    return cell && (cell.isMissing || (wasHeld && cell.hasNoPaper))
      ? { column, student: row.student, cell, points: 0, excused: false, isForMissing: true }
      : [];
  });
  const none = text(isInPerson ? "zeros.noneAbsent" : "zeros.none");
  if (!isWhole || zeros.length === 0) return <Note {...props}>{isWhole ? <p>{none}</p> : <Skeleton />}</Note>;
  return (
    <ConfirmDialog
      title={text("zeros.title", { count: zeros.length, column: column.title })}
      isOpen
      // Someone who submits in the meantime must drop off the list.
      isLive
      onClose={onClose}
      confirmLabel={text("zeros.confirm")}
      cancelLabel={text("cancel")}
      onConfirm={async () => void saver.save(zeros)}
    >
      {zeros.length <= namesMax && <p>{listText(zeros.map(({ student }) => student.name))}</p>}
      {column.posted && <p className="soft">{text("zeros.seen")}</p>}
      <p className="soft">{text(isInPerson ? "zeros.hintAbsent" : "zeros.hint")}</p>
    </ConfirmDialog>
  );
}

function Note({ column, onClose, children }: Props & { readonly children: ReactNode }) {
  return (
    <Dialog title={column.title} isOpen isLive onClose={onClose}>
      {children}
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("close")}</Button>
      </div>
    </Dialog>
  );
}
