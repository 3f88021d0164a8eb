/** The keys of a mathematical answer, and the steps of a question. */
import { useContext } from "react";
import { ReadAs } from "../../../shared/math/read-as.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { ItemContent } from "../item-types.ts";
import { type Gap, newAnswer, newKey } from "./blanks.ts";
import { AnswerFields, keyOf, NumberFields, OptionFields } from "./key-fields.tsx";
import { MarkdownField } from "./markdown-field.tsx";
import { FeedbackRows, Rows } from "./rows.tsx";
import { EditorContext, field, type Slot } from "./slot.ts";
import { Amount, Choice, Line, useProblem } from "./slot-fields.tsx";

export function MathFields({ slot }: { readonly slot: Slot<Gap["answers"]> }) {
  return (
    <>
      <FeedbackRows
        slot={slot}
        credits={slot.value.every(({ credit }) => credit === 1) ? "usual" : "custom"}
        nameOf={(number) => text("bank.answer", { number })}
        add={{ label: text("bank.addAnswer"), row: newAnswer }}
      >
        {(row, name) => <KeyFields slot={row} name={name} />}
      </FeedbackRows>
      <p className="field-hint">{text("bank.mathHint")}</p>
    </>
  );
}

function KeyFields({ slot, name }: { readonly slot: Slot<Gap["answers"][number]>; readonly name: string }) {
  const typed = field(slot, "text");
  const key = useContext(EditorContext).readings?.keys.find((each) => `content.${each.field}` === slot.path);
  const isMarked = useProblem(typed.path).problem !== undefined;
  return (
    <>
      <div className="bank-key">
        <Line
          label={name}
          placeholder="(x+1)(x-2)"
          dir="ltr"
          autoCapitalize="none"
          spellCheck={false}
          slot={typed}
        />
        <div className="stack-tight" aria-live="polite">
          {key && typed.value.trim() !== "" && (
            <>
              {key.reading !== "" && <ReadAs tex={key.reading} />}
              {key.problem !== null && !isMarked && <p className="field-hint">{key.problem}</p>}
              {key.isComplex && <p className="field-hint">{text("bank.keyIsComplex")}</p>}
              {key.isPair && (
                <p className="field-hint">
                  {text("bank.keyIsPair", { point: "<1; 2>", interval: "1 < x < 2" })}
                </p>
              )}
              {key.warnings.map((warning) => (
                <Notice key={warning} tone="warm">
                  {warning}
                </Notice>
              ))}
            </>
          )}
        </div>
      </div>
      <Choice
        label={text("bank.form")}
        slot={{ ...field(slot, "form"), value: slot.value.form ?? "any" }}
        values={["any", "simplified", "factored", "expanded"]}
        nameOf={(form) => text(`bank.form.${form}`)}
      />
      <Choice
        label={text("bank.constant")}
        slot={{ ...field(slot, "constant"), value: slot.value.constant ?? key?.constant ?? "none" }}
        values={["none", "optional", "required"]}
        nameOf={(constant) => text(`bank.constant.${constant}`)}
      />
    </>
  );
}

export function StepFields({ slot }: { readonly slot: Slot<ItemContent> }) {
  const id = String(Math.max(0, ...slot.value.gaps.map((step) => Number(step.id) || 0)) + 1);
  const newStep = (): Gap => ({ ...newKey(), id, kind: "math", weight: 1 });
  return (
    <Rows
      slot={field(slot, "gaps")}
      nameOf={(number) => text("bank.step", { number })}
      add={{ label: text("bank.addStep"), row: newStep }}
    >
      {(step, name) => {
        const { kind, prompt = "", hint = "" } = step.value;
        // A saved step only has the key of its own kind.
        const setKind = (next: Gap["kind"]) => step.set({ ...step.value, ...newKey(), kind: next });
        return (
          <div className="bank-gap stack-tight grow">
            <MarkdownField label={name} slot={{ ...field(step, "prompt"), value: prompt }} />
            <div className="bank-fields">
              <Choice
                label={text("bank.gapKind")}
                slot={{ ...field(step, "kind"), set: setKind }}
                values={["math", "number", "text", "dropdown"]}
                nameOf={(each) => text(`bank.gapKind.${each}`)}
              />
              <Amount label={text("bank.weight")} slot={field(step, "weight")} />
            </div>
            {kind === "math" && <MathFields slot={field(step, "answers")} />}
            {kind === "text" && <AnswerFields slot={keyOf(step)} />}
            {kind === "number" && <NumberFields slot={keyOf(step)} />}
            {kind === "dropdown" && <OptionFields slot={keyOf(step)} type="single_choice" />}
            <MarkdownField label={text("bank.stepHint")} slot={{ ...field(step, "hint"), value: hint }} />
          </div>
        );
      }}
    </Rows>
  );
}
