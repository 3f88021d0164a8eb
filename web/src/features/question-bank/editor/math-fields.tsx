/** The keys of a mathematical answer, and the steps of a question. */
import { text } from "../../../ui/text.ts";
import type { ItemContent } from "../item-types.ts";
import { type Gap, newAnswer, newKey } from "./blanks.ts";
import { AnswerFields, keyOf, NumberFields, OptionFields } from "./key-fields.tsx";
import { MarkdownField } from "./markdown-field.tsx";
import { FeedbackRows, Rows } from "./rows.tsx";
import { field, type Slot } from "./slot.ts";
import { Amount, Choice, Line } from "./slot-fields.tsx";

export function MathFields({ slot }: { readonly slot: Slot<Gap["answers"]> }) {
  return (
    <>
      <FeedbackRows
        slot={slot}
        credits={slot.value.every(({ credit }) => credit === 1) ? "usual" : "custom"}
        nameOf={(number) => text("bank.answer", { number })}
        add={{ label: text("bank.addAnswer"), row: newAnswer }}
      >
        {(row, name) => (
          <>
            <Line label={name} placeholder="(x+1)(x-2)" slot={field(row, "text")} />
            <Choice
              label={text("bank.form")}
              slot={{ ...field(row, "form"), value: row.value.form ?? "any" }}
              values={["any", "simplified", "factored", "expanded"]}
              nameOf={(form) => text(`bank.form.${form}`)}
            />
          </>
        )}
      </FeedbackRows>
      <p className="field-hint">{text("bank.mathHint")}</p>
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
