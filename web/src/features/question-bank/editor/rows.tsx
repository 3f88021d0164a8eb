/** A list in the editor whose rows can be added, moved and removed. */
import { type ReactNode, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { MarkdownField } from "./markdown-field.tsx";
import { entries, field, type Slot } from "./slot.ts";
import { Percent, ProblemOf } from "./slot-fields.tsx";
import "../bank/messages.ts";

export interface RowsProps<Row> {
  readonly slot: Slot<Row[]>;
  /** "Option 2". */
  readonly nameOf: (number: number, row: Row) => string;
  readonly add?: { readonly label: string; readonly row: () => NoInfer<Row> };
  /** True if rows can't be moved or removed. */
  readonly isFixed?: boolean;
  readonly children: (row: Slot<Row>, name: string) => ReactNode;
}

export function Rows<Row>({ slot, nameOf, add, isFixed = false, children }: RowsProps<Row>) {
  const list = useRef<HTMLDivElement>(null);
  const rows = slot.value;

  function actionsOf(row: Row, at: number) {
    const others = rows.toSpliced(at, 1);
    const moves = [
      { id: "up", label: text("bank.up"), to: at - 1 },
      { id: "down", label: text("bank.down"), to: at + 1 },
    ];
    return [
      ...moves
        .filter(({ to }) => to in rows)
        .map(({ id, label, to }) => ({ id, label, run: () => slot.set(others.toSpliced(to, 0, row)) })),
      { id: "remove", label: text("bank.remove"), isDangerous: true, run: () => slot.set(others) },
    ];
  }

  function append(row: Row) {
    flushSync(() => slot.set([...rows, row]));
    list.current?.children[rows.length]?.querySelector<HTMLElement>(".input")?.focus();
  }

  return (
    <div ref={list} className="stack-tight">
      {entries(slot).map((row, at) => {
        const name = nameOf(at + 1, row.value);
        return (
          <fieldset key={row.path} className="bare bank-row" aria-label={name}>
            <div className="bank-fields">{children(row, name)}</div>
            {!isFixed && (
              <Menu label={text("bank.actionsFor", { name })} actions={actionsOf(row.value, at)} />
            )}
          </fieldset>
        );
      })}
      <ProblemOf path={slot.path} />
      {add && !isFixed && (
        <div className="row">
          <Button look="quiet" icon="plus" onPress={() => append(add.row())}>
            {add.label}
          </Button>
        </div>
      )}
    </div>
  );
}

/** Rows that each have feedback, and maybe credit. Those fields are hidden until they're needed. */
export function FeedbackRows<Row extends { credit?: number; feedback: string }>({
  credits,
  children,
  ...props
}: RowsProps<Row> & { readonly credits?: "usual" | "custom" }) {
  const [wish, setWish] = useState<boolean | null>(null);
  if (wish === null && (credits === "custom" || props.slot.value.some(({ feedback }) => feedback !== "")))
    setWish(true);
  return (
    <div>
      <Rows {...props}>
        {(row, name) => (
          <>
            {children(row, name)}
            {wish && (
              <div className="bank-fields bank-credit">
                {credits && (
                  <Percent
                    label={text("bank.credit")}
                    min={-100}
                    slot={{
                      ...field(row, "credit"),
                      value: row.value.credit ?? 0,
                      set: (credit) => row.set({ ...row.value, credit }),
                    }}
                  />
                )}
                <MarkdownField
                  label={text("bank.feedback")}
                  slot={{ ...field(row, "feedback"), set: (feedback) => row.set({ ...row.value, feedback }) }}
                />
              </div>
            )}
          </>
        )}
      </Rows>
      <Checkbox isSelected={wish === true} onChange={setWish}>
        {text(credits ? "bank.showCredit" : "bank.showFeedback")}
      </Checkbox>
    </div>
  );
}
