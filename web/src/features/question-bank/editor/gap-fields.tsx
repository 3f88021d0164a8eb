/** Gaps: made from a selected word, each with its own key. */
import { IconButton } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import type { ItemContent } from "../item-types.ts";
import { type Gap, newKey } from "./blanks.ts";
import { AnswerFields, keyOf, NumberFields, OptionFields } from "./key-fields.tsx";
import { entries, field, type Slot } from "./slot.ts";
import { Amount, Choice, decimalIn, ProblemOf } from "./slot-fields.tsx";
import "../bank/messages.ts";

/** Turns the selection into a gap that accepts it. */
export function withGap(
  content: ItemContent,
  [before, word, after]: readonly [string, string, string],
): ItemContent {
  let number = 1;
  while (content.text.includes(`[[${number}]]`) || content.gaps.some(({ id }) => id === String(number)))
    number++;
  const gap: Gap = {
    ...newKey(word.trim()),
    id: String(number),
    kind: Number.isNaN(decimalIn(word)) ? "text" : "number",
    weight: 1,
  };
  const text = `${before}[[${number}]]${after}`;
  const placeOf = ({ id }: Gap) => text.indexOf(`[[${id}]]`);
  return {
    ...content,
    text,
    gaps: [...content.gaps, gap].sort((one, other) => placeOf(one) - placeOf(other)),
  };
}

function wordOf({ kind, numbers, answers, options }: Gap): string {
  if (kind === "number") return numbers[0]?.value ?? "";
  return (kind === "text" ? answers : options).find(({ credit }) => credit === 1)?.text ?? "";
}

export function GapFields({ slot }: { readonly slot: Slot<ItemContent> }) {
  const content = slot.value;
  const gaps = field(slot, "gaps");
  const remove = (gap: Gap) =>
    slot.set({
      ...content,
      text: content.text.replaceAll(`[[${gap.id}]]`, () => wordOf(gap)),
      gaps: content.gaps.filter((each) => each !== gap),
    });

  /** A saved gap only has the key of its own kind. The others start from its word. */
  function setKind({ value: gap, set }: Slot<Gap>, kind: Gap["kind"]) {
    const changed = { ...gap, kind };
    set(wordOf(changed) === "" ? { ...changed, ...newKey(wordOf(gap)) } : changed);
  }

  return (
    <>
      <ProblemOf path={gaps.path} />
      {entries(gaps).map((gap) => (
        <fieldset key={gap.value.id} className="bank-gap stack-tight">
          <legend className="item-title">{text("bank.gap", { id: gap.value.id })}</legend>
          <div className="bank-row">
            <div className="bank-fields">
              <Choice
                label={text("bank.gapKind")}
                slot={{ ...field(gap, "kind"), set: (kind: Gap["kind"]) => setKind(gap, kind) }}
                values={["text", "number", "dropdown"]}
                nameOf={(kind) => text(`bank.gapKind.${kind}`)}
              />
              <Amount label={text("bank.weight")} slot={field(gap, "weight")} />
            </div>
            <IconButton icon="close" label={text("bank.removeGap")} onPress={() => remove(gap.value)} />
          </div>
          {gap.value.kind === "text" && <AnswerFields slot={keyOf(gap)} />}
          {gap.value.kind === "number" && <NumberFields slot={keyOf(gap)} />}
          {gap.value.kind === "dropdown" && <OptionFields slot={keyOf(gap)} type="single_choice" />}
        </fieldset>
      ))}
    </>
  );
}
