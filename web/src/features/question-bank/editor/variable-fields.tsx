/** The variables of mathematical answers. One that the server found is only stored once people change it. */
import { useContext, useState } from "react";
import { Button, IconButton } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import type { ItemContent, KeyReadings } from "../item-types.ts";
import { EditorContext, field, type Slot } from "./slot.ts";
import { Choice, decimalIn, Fold, Line, Parsed, ProblemOf } from "./slot-fields.tsx";

type Variable = KeyReadings["variables"][number];

export function VariableFields({ slot }: { readonly slot: Slot<ItemContent> }) {
  const { value: listed = [], set, path } = field(slot, "variables");
  const found = useContext(EditorContext).readings?.variables ?? [];
  const [newName, setNewName] = useState("");
  // Sorted, so that a row stays in its place when it's first changed.
  const all = [...listed, ...found.filter(({ name }) => !listed.some((each) => each.name === name))].sort(
    (one, other) => one.name.localeCompare(other.name),
  );
  const without = (name: string) => listed.filter((each) => each.name !== name);
  function store(variable: Variable) {
    const at = listed.findIndex(({ name }) => name === variable.name);
    set(at < 0 ? [...listed, variable] : listed.with(at, variable));
  }
  function add() {
    const name = newName.trim();
    if (name !== "") store(all.find((each) => each.name === name) ?? { name, kind: "real" });
    setNewName("");
  }
  return (
    <Fold title={text("bank.variables")} isUsed>
      <p className="field-hint">{text("bank.variablesHint")}</p>
      {all.map((value) => (
        <VariableRow
          key={value.name}
          slot={{ value, set: store, path: `${path}.${listed.indexOf(value)}` }}
          onRemove={listed.includes(value) ? () => set(without(value.name)) : null}
        />
      ))}
      <ProblemOf path={path} />
      <div className="bank-row bank-new-variable">
        <Line
          label={text("bank.newVariable")}
          hint={text("bank.newVariableHint")}
          autoCapitalize="none"
          slot={{ value: newName, set: setNewName, path: `${path}.new` }}
          onKeyDown={(event) => {
            if (event.key !== "Enter") return;
            event.preventDefault();
            add();
          }}
        />
        <Button onPress={add}>{text("bank.addVariable")}</Button>
      </div>
    </Fold>
  );
}

function VariableRow({
  slot,
  onRemove,
}: {
  readonly slot: Slot<Variable>;
  readonly onRemove: (() => void) | null;
}) {
  const { name } = slot.value;
  return (
    <fieldset className="bare bank-row bank-variable" aria-label={text("bank.variable", { name })}>
      <div className="bank-fields">
        <Choice
          label={text("bank.variable", { name })}
          slot={field(slot, "kind")}
          values={["real", "positive", "whole"]}
          nameOf={(kind) => text(`bank.variableKind.${kind}`)}
        />
        <div className="bank-fields">
          <Bound label={text("bank.field.min")} slot={field(slot, "min")} />
          <Bound label={text("bank.field.max")} slot={field(slot, "max")} />
        </div>
        <ProblemOf path={field(slot, "name").path} />
      </div>
      {onRemove && (
        <IconButton icon="close" label={text("bank.resetVariable", { name })} onPress={onRemove} />
      )}
    </fieldset>
  );
}

/** One end of a range, which can be left empty. */
function Bound({ label, slot }: { readonly label: string; readonly slot: Slot<number | undefined> }) {
  function parse(typed: string) {
    if (typed.trim() === "") return [];
    return Number.isFinite(decimalIn(typed)) ? [decimalIn(typed)] : null;
  }
  return (
    <Parsed<number[]>
      label={label}
      data-number=""
      slot={{
        ...slot,
        value: slot.value === undefined ? [] : [slot.value],
        set: ([bound]) => slot.set(bound),
      }}
      format={String}
      parse={parse}
      unreadable={text("number.none")}
    />
  );
}
