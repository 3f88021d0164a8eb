/** The deductions that all graders of an assignment or question share. A letter applies one, and "-" adds one. */
import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { FormContext } from "react-aria-components/Form";
import type { Deduction, ReadInput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { AddDeduction, ChangeDeduction } from "./deduction-dialogs.tsx";
import { deductionText } from "./deduction-list.tsx";
import { letterOf, useKeys, useShortcut } from "./keys.ts";
import "./team-messages.ts";
import "./grader.css";

/** An assignment, or one question of a quiz. */
export type Part = ReadInput<"assignments.listDeductions">;

const keyOf = ({ position }: Deduction) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ"[position];

/** What the chosen deductions take off. A draft can still name one that was deleted, so send `deductionIds`. `part` is null for work without a list. */
export function useChosenDeductions(part: Part | null, chosenIds: readonly string[]) {
  const items = useRead("assignments.listDeductions", part ?? { activityId: "" }, { enabled: part !== null })
    .data?.items;
  const chosen = items?.filter(({ deductionId }) => chosenIds.includes(deductionId));
  return {
    deductionIds: chosen?.map(({ deductionId }) => deductionId) ?? [...chosenIds],
    deducted: (chosen ?? []).reduce((sum, { points }) => sum + points, 0),
  };
}

interface DeductionsProps {
  readonly part: Part;
  readonly chosenIds: readonly string[];
  readonly onChange: (chosenIds: readonly string[]) => void;
  readonly isDisabled: boolean;
}

export function Deductions({ part, chosenIds, onChange, isDisabled }: DeductionsProps) {
  const { courseId = "" } = useParams({ strict: false });
  const mayManage = useRead("courses.getCourse", { courseId }).data?.mayManage === true;
  const { data, error, refetch } = useRead("assignments.listDeductions", part);
  const items = data?.items ?? [];
  const [isAdding, setAdding] = useState(false);
  const [changingId, setChangingId] = useState<string | null>(null);
  const changing = items.find(({ deductionId }) => deductionId === changingId);
  const toggle = (id: string) =>
    onChange(chosenIds.includes(id) ? chosenIds.filter((other) => other !== id) : [...chosenIds, id]);

  useShortcut("-", isDisabled ? null : () => setAdding(true));
  useKeys((event) => {
    const letter = letterOf(event);
    if (letter === null || isDisabled) return;
    const deduction = items.find((each) => keyOf(each) === letter);
    // Any other letter goes into the field for points, which refuses it. Dropping it would save a mistyped "1o" as 1.
    if (deduction === undefined) return;
    event.preventDefault();
    toggle(deduction.deductionId);
    document.getElementById(deduction.deductionId)?.scrollIntoView({ block: "nearest" });
  });

  return (
    // The forms of its dialogs must not send the grade around them.
    <fieldset
      className="bare"
      aria-label={text("deduction.title")}
      onSubmit={(event) => event.stopPropagation()}
    >
      <div className="row row-apart grade-heading">
        <span className="field-label">{text("deduction.title")}</span>
        <Button look="quiet" icon="plus" onPress={() => setAdding(true)}>
          {text("deduction.add")}
        </Button>
      </div>
      <ErrorNotice error={error} onRetry={() => void refetch()} />
      {data?.items.length === 0 && <p className="faint">{text("deduction.none")}</p>}
      <ul className="deductions">
        {items.map((deduction) => {
          const { deductionId, title, points, isUsed } = deduction;
          const key = keyOf(deduction);
          return (
            <li key={deductionId} id={deductionId}>
              <label>
                <input
                  type="checkbox"
                  aria-keyshortcuts={key}
                  checked={chosenIds.includes(deductionId)}
                  onChange={() => toggle(deductionId)}
                />
                {key !== undefined && <kbd className="level-key">{key}</kbd>}
                <strong className="number">{deductionText(points)}</strong> <bdi>{title}</bdi>
              </label>
              {(mayManage || !isUsed) && (
                <IconButton
                  icon="edit"
                  label={text("deduction.edit", { title })}
                  onPress={() => setChangingId(deductionId)}
                />
              )}
            </li>
          );
        })}
      </ul>
      {/* React Aria would give them the handlers of the form around them. */}
      <FormContext value={null}>
        {isAdding && <AddDeduction part={part} onAdded={toggle} onClose={() => setAdding(false)} />}
        {changing && <ChangeDeduction deduction={changing} onClose={() => setChangingId(null)} />}
      </FormContext>
    </fieldset>
  );
}
