/** Curves a column, with its grades and the course's before and after. */
import { useDeferredValue, useMemo, useState } from "react";
import { numberIn } from "../../../../../src/shared/text/typed-number.ts";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { type Book, type Column, type Row, recalculated } from "../book.ts";
import { Histogram } from "../distribution.tsx";
import { columnFigure, valuesOf } from "../figures.ts";
import { useRows } from "../use-rows.ts";
import { CourseGrades } from "./preview.tsx";
import "../settings-messages.ts";

interface Props {
  readonly book: Book;
  readonly rows: readonly Row[];
  readonly onClose: () => void;
}

export function CurveDialog(props: Props) {
  const columns = props.book.columns.filter(({ hidesNames }) => !hidesNames);
  const [columnId, setColumnId] = useState(columns.find(({ curve }) => curve !== null)?.columnId);
  const column = columns.find((each) => each.columnId === columnId) ?? columns[0];
  return (
    <Dialog title={text("curve.title")} isOpen={true} onClose={props.onClose}>
      {column !== undefined && (
        <>
          <Select
            label={text("csv.column")}
            options={columns.map((each) => ({ value: each.columnId, label: each.title }))}
            value={column.columnId}
            onChange={setColumnId}
          />
          <Curve key={column.columnId} {...props} column={column} />
        </>
      )}
    </Dialog>
  );
}

/** For one column. The preview has the whole class, however the gradebook is filtered. */
export function ColumnCurveDialog(props: Omit<Props, "rows"> & { readonly column: Column }) {
  const loaded = useRows({ courseId: props.book.course.courseId, search: "" });
  return (
    <Dialog title={text("curve.titleOf", { column: props.column.title })} isOpen onClose={props.onClose}>
      <Loaded of={{ ...loaded, data: loaded.isWhole ? loaded.data : undefined }}>
        {(rows) => <Curve {...props} rows={rows} />}
      </Loaded>
    </Dialog>
  );
}

const methods = ["none", "add", "multiply"] as const;

function Curve({ book, rows, column, onClose }: Props & { readonly column: Column }) {
  const { run, isPending, error } = useCommand("grades.curveGradeColumn");
  const [method, setMethod] = useState<(typeof methods)[number]>(column.curve?.method ?? "add");
  const [typed, setTyped] = useState(String(column.curve?.amount ?? ""));
  const [isCapped, setCapped] = useState(column.curve?.isCapped ?? true);
  const amount = numberIn(typed);
  const curve = useMemo(
    () => (method === "none" || Number.isNaN(amount) ? null : { method, amount, isCapped }),
    [method, amount, isCapped],
  );
  const previewed = useDeferredValue(curve);
  const after = useMemo(
    () =>
      recalculated(rows, {
        ...book,
        columns: book.columns.map((each) =>
          each.columnId === column.columnId ? { ...each, curve: previewed } : each,
        ),
      }),
    [book, rows, column, previewed],
  );
  const figure = columnFigure(column);

  async function save() {
    const input = { courseId: book.course.courseId, columnId: column.columnId };
    await run({ ...input, curve });
    onClose();
    toast(text("curve.saved"), () => void run({ ...input, curve: column.curve }));
  }

  return (
    <>
      <div className="scheme-line">
        <Select
          label={text("curve.method")}
          options={methods.map((value) => ({ value, label: text(`curve.method.${value}`) }))}
          value={method}
          onChange={setMethod}
        />
        {method !== "none" && (
          <NumberField
            label={text(`curve.amount.${method}`)}
            value={typed}
            onChange={setTyped}
            isKept={false}
            isRequired
            step={0.01}
          />
        )}
      </div>
      {method !== "none" && column.pointsMax > 0 && (
        <Checkbox isSelected={isCapped} onChange={setCapped}>
          {text("curve.capped")}
        </Checkbox>
      )}
      <p className="soft">{text("curve.hint")}</p>
      <Histogram figure={figure} series={[valuesOf(figure, rows), valuesOf(figure, after)]} />
      <h3>{text("final.courseGrades")}</h3>
      <CourseGrades letters={book.scheme.letters} series={[rows, after]} />
      <ErrorNotice error={error} />
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("cancel")}</Button>
        <Button
          look="primary"
          isPending={isPending}
          isDisabled={curve === null && method !== "none"}
          onPress={() => void save().catch(() => undefined)}
        >
          {text("save")}
        </Button>
      </div>
    </>
  );
}
