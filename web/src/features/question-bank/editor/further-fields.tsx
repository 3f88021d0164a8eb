/** What all types have: feedback, random values, and where the question is filed. */
import { useContext } from "react";
import { useRead } from "../../../client/data.ts";
import type { CriterionDraft } from "../../../shared/grading/rubric-draft.ts";
import { RubricGrid } from "../../../shared/grading/rubric-grid.tsx";
import { text } from "../../../ui/text.ts";
import { difficulties, type ItemContent, type NewItem } from "../item-types.ts";
import { MarkdownField } from "./markdown-field.tsx";
import { Rows } from "./rows.tsx";
import { EditorContext, field, type Slot } from "./slot.ts";
import { Amount, Choice, decimalIn, Fold, Line, Names, Parsed, ProblemOf } from "./slot-fields.tsx";
import "../bank/messages.ts";

interface Props {
  readonly slot: Slot<ItemContent>;
}

const outcomes = ["feedbackIfCorrect", "feedbackIfPartial", "feedbackIfWrong"] as const;

export function FeedbackFields({ slot, isByHand }: Props & { readonly isByHand: boolean }) {
  const isUsed = (["feedback", "hints", ...outcomes] as const).some((name) => slot.value[name].length > 0);
  return (
    <Fold title={text(isByHand ? "bank.feedback" : "bank.feedbackAndHints")} isUsed={isUsed}>
      <MarkdownField label={text("bank.field.feedback")} slot={field(slot, "feedback")} />
      {!isByHand && (
        <>
          {outcomes.map((name) => (
            <MarkdownField key={name} label={text(`bank.field.${name}`)} slot={field(slot, name)} />
          ))}
          <p className="field-hint">{text("bank.hintsHint")}</p>
          <Rows
            slot={field(slot, "hints")}
            nameOf={(number) => text("bank.hint", { number })}
            add={{ label: text("bank.addHint"), row: () => "" }}
          >
            {(row, name) => <MarkdownField label={name} slot={row} />}
          </Rows>
        </>
      )}
    </Fold>
  );
}

export function ParameterFields({ slot }: Props) {
  const { parameters } = slot.value;
  const free =
    [..."abcdfghkmnpqrstuvwxyz"].find((letter) => !parameters.some(({ name }) => name === letter)) ?? "";
  const blank = (): (typeof parameters)[number] => ({
    name: free,
    kind: "range",
    min: 1,
    max: 10,
    step: 1,
    values: [],
    formula: "",
  });
  function numbersIn(typed: string) {
    const numbers = typed
      .split(/;|,?\s/)
      .filter(Boolean)
      .map(decimalIn);
    return numbers.every(Number.isFinite) ? numbers : null;
  }
  return (
    <Fold title={text("bank.parameters")} isUsed={parameters.length > 0}>
      <p className="field-hint">{text("bank.parametersHint", { plain: "{{a}}", formula: "{{=a*b}}" })}</p>
      <Rows
        slot={field(slot, "parameters")}
        nameOf={(number) => text("bank.parameter", { number })}
        add={{ label: text("bank.addParameter"), row: blank }}
      >
        {(row, name) => {
          const { kind } = row.value;
          return (
            <>
              <Line label={name} slot={field(row, "name")} />
              <Choice
                label={text("bank.drawn")}
                slot={field(row, "kind")}
                values={["range", "list", "column", "formula"]}
                nameOf={(each) => text(`bank.drawn.${each}`)}
              />
              <div className="bank-fields bank-credit">
                {kind === "range" &&
                  (["min", "max", "step"] as const).map((each) => (
                    <Amount key={each} label={text(`bank.field.${each}`)} slot={field(row, each)} />
                  ))}
                {kind === "formula" && (
                  <Line label={text("bank.drawn.formula")} slot={field(row, "formula")} />
                )}
                {(kind === "list" || kind === "column") && (
                  <Parsed
                    label={text("bank.values")}
                    hint={text(kind === "list" ? "bank.valuesHint" : "bank.linkedHint")}
                    slot={field(row, "values")}
                    format={(values) => values.join("; ")}
                    parse={numbersIn}
                    unreadable={text("bank.valuesWrong")}
                  />
                )}
              </div>
            </>
          );
        }}
      </Rows>
    </Fold>
  );
}

const templatePoints = 10;

/** For answers that a person grades. */
export function GradingFields({ slot, rubric }: Props & { readonly rubric: Slot<CriterionDraft[]> }) {
  return (
    <>
      <MarkdownField label={text("bank.field.modelAnswer")} slot={field(slot, "modelAnswer")} isTall />
      <p className="field-hint">{text("bank.modelHint")}</p>
      <MarkdownField label={text("bank.field.graderNotes")} slot={field(slot, "graderNotes")} />
      <Fold title={text("rubric.title")} isUsed={rubric.value.length > 0}>
        <p className="field-hint">{text("bank.rubricHint")}</p>
        <RubricGrid criteria={rubric.value} onChange={rubric.set} points={templatePoints} />
        <ProblemOf path={field(slot, "rubric").path} />
      </Fold>
    </>
  );
}

export function FilingFields({ slot }: { readonly slot: Slot<NewItem> }) {
  const { courseId } = useContext(EditorContext);
  const bank = useRead("question-bank.getBank", { courseId }).data;
  return (
    <Fold title={text("bank.details")} isUsed>
      <Line label={text("title")} hint={text("bank.titleHint")} slot={field(slot, "title")} />
      <div className="bank-pair">
        <Names
          label={text("bank.category")}
          hint={text("bank.categoryHint")}
          separator=" / "
          suggestions={bank?.categories.map(({ path }) => path.join(" / ")) ?? []}
          slot={field(slot, "category")}
        />
        <Names
          label={text("bank.tags")}
          hint={text("bank.tagsHint")}
          separator=","
          suggestions={bank?.tags ?? []}
          slot={field(slot, "tags")}
        />
        <Choice
          label={text("bank.difficulty")}
          slot={field(slot, "difficulty")}
          values={difficulties}
          nameOf={(each) => text(`bank.difficulty.${each}`)}
        />
        <Amount label={text("bank.points")} slot={field(slot, "points")} />
      </div>
    </Fold>
  );
}
