/** The fields for the answer, by type of question. */

import { useState } from "react";
import { text } from "../../../ui/text.ts";
import type { ItemContent } from "../item-types.ts";
import { newOption, newPrompt, type Option } from "./blanks.ts";
import { GapFields } from "./gap-fields.tsx";
import { HotspotFields } from "./hotspot-fields.tsx";
import { AnswerFields, keyOf, NumberFields, OptionFields } from "./key-fields.tsx";
import { MarkdownField, ShortTextField } from "./markdown-field.tsx";
import { MathFields, StepFields } from "./math-fields.tsx";
import { FeedbackRows, Rows } from "./rows.tsx";
import { entries, field, type Slot } from "./slot.ts";
import { Amount, Choice, Fold, Line, Parsed, Percent, Toggle } from "./slot-fields.tsx";
import { VariableFields } from "./variable-fields.tsx";
import "../bank/messages.ts";

interface Props {
  readonly slot: Slot<ItemContent>;
}

export function TypeFields({ slot }: Props) {
  const { type } = slot.value;
  const scoring = (
    <Choice
      label={text("bank.scoring")}
      slot={field(slot, "scoring")}
      values={type === "ordering" ? ["partial", "position", "all_or_nothing"] : ["partial", "all_or_nothing"]}
      nameOf={(each) => text(`bank.scoring.${each}`)}
    />
  );
  switch (type) {
    case "single_choice":
    case "true_false":
    case "multiple_choice":
      return (
        <>
          <OptionFields slot={keyOf(slot)} type={type} />
          {type === "multiple_choice" && scoring}
        </>
      );
    case "short_text":
      return <AnswerFields slot={keyOf(slot)} />;
    case "numeric":
      return (
        <>
          <NumberFields slot={keyOf(slot)} />
          <UnitFields slot={slot} />
        </>
      );
    case "math":
      return (
        <>
          <MathFields slot={field(slot, "answers")} />
          <VariableFields slot={slot} />
        </>
      );
    case "steps":
      return (
        <>
          <StepFields slot={slot} />
          {scoring}
          {slot.value.gaps.some(({ kind }) => kind === "math") && <VariableFields slot={slot} />}
        </>
      );
    case "matching":
      return (
        <>
          <PairFields slot={slot} />
          {scoring}
        </>
      );
    case "ordering":
      return (
        <>
          <FeedbackRows
            slot={field(slot, "options")}
            nameOf={(number) => text("bank.position", { number })}
            add={{ label: text("bank.addOption"), row: newOption }}
          >
            {(row, name) => <ShortTextField label={name} slot={field(row, "text")} />}
          </FeedbackRows>
          {scoring}
        </>
      );
    case "gap_text":
      return (
        <>
          <GapFields slot={slot} />
          {scoring}
        </>
      );
    case "hotspot":
      return <HotspotFields slot={slot} />;
    case "essay":
      return (
        <>
          <div className="bank-pair">
            <Amount label={text("bank.wordsMin")} slot={field(slot, "wordsMin")} />
            <Amount
              label={text("bank.wordsMax")}
              hint={text("bank.noLimit")}
              slot={field(slot, "wordsMax")}
            />
          </div>
          <MarkdownField label={text("bank.template")} slot={field(slot, "template")} />
        </>
      );
    case "file_upload": {
      return (
        <div className="bank-pair">
          <Amount label={text("bank.filesMax")} slot={field(slot, "filesMax")} />
          <Parsed
            label={text("bank.extensions")}
            hint={text("bank.extensionsHint")}
            slot={field(slot, "extensions")}
            format={(all) => all.join(", ")}
            parse={(typed) => [...(typed.toLowerCase().match(/[a-z0-9]{1,12}/g) ?? [])]}
          />
        </div>
      );
    }
  }
}

function UnitFields({ slot }: Props) {
  const { numbers, onlyListedUnits = false } = slot.value;
  const hasUnits = slot.value.units.length > 0;
  const [isNew] = useState(numbers.every(({ value }) => value === ""));

  /** Quantities get rounded, so a new question's first unit brings a tolerance. */
  function setUnits(units: ItemContent["units"]) {
    const tolerant = numbers.map((each) =>
      each.match === "absolute" && each.tolerance === 0
        ? { ...each, match: "relative" as const, tolerance: 1 }
        : each,
    );
    slot.set({ ...slot.value, units, numbers: isNew && !hasUnits ? tolerant : numbers });
  }

  return (
    <Fold title={text("bank.units")} isUsed={hasUnits || onlyListedUnits}>
      <p className="field-hint">
        {text("bank.unitsHint")} {isNew && text("bank.unitTolerance")}
      </p>
      <Rows
        slot={{ ...field(slot, "units"), set: setUnits }}
        nameOf={(number) => text("bank.unit", { number })}
        add={{ label: text("bank.addUnit"), row: () => ({ name: "", multiplier: 1 }) }}
      >
        {(row, name) => (
          <>
            <Line label={name} slot={field(row, "name")} />
            <Amount label={text("bank.factor")} slot={field(row, "multiplier")} />
          </>
        )}
      </Rows>
      {hasUnits && <Percent label={text("bank.unitPenalty")} min={0} slot={field(slot, "unitPenalty")} />}
      <Toggle
        label={text("bank.onlyListedUnits")}
        slot={{ ...field(slot, "onlyListedUnits"), value: onlyListedUnits }}
      />
    </Fold>
  );
}

function PairFields({ slot }: Props) {
  const content = slot.value;
  const options = entries(field(slot, "options"));
  const extras = content.options.filter(({ id }) => !content.prompts.some(({ optionId }) => optionId === id));
  const optionOf = (id: string) => options.find(({ value }) => value.id === id);
  /** Sets the pairs. A pair's option is added and removed along with its prompt. */
  function set(prompts: ItemContent["prompts"], others: Option[]) {
    const paired = prompts.map(({ optionId: id }) => optionOf(id)?.value ?? { ...newOption(), id });
    slot.set({ ...content, prompts, options: [...paired, ...others] });
  }
  function textOf(id: string, label: string) {
    const option = optionOf(id);
    return option && <ShortTextField label={label} slot={field(option, "text")} />;
  }
  return (
    <>
      <FeedbackRows
        slot={{ ...field(slot, "prompts"), set: (prompts) => set(prompts, extras) }}
        nameOf={(number) => text("bank.prompt", { number })}
        add={{ label: text("bank.addPair"), row: () => newPrompt(newOption()) }}
      >
        {(row, name) => (
          <>
            <ShortTextField label={name} slot={field(row, "text")} />
            {textOf(row.value.optionId, text("bank.matchOf"))}
          </>
        )}
      </FeedbackRows>
      <Rows
        slot={{ ...field(slot, "options"), value: extras, set: (others) => set(content.prompts, others) }}
        nameOf={(number) => text("bank.extra", { number })}
        add={{ label: text("bank.addExtra"), row: newOption }}
      >
        {(row, name) => textOf(row.value.id, name)}
      </Rows>
      <Toggle label={text("bank.shuffle")} slot={field(slot, "shuffle")} />
    </>
  );
}
