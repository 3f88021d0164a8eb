/** A question with its key and feedback, for people who teach. */

import type { ReactNode } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useRead } from "../../client/data.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { imageUrlOf } from "../../shared/markdown/markdown-image.tsx";
import { ShortText } from "../../shared/markdown/short-text.tsx";
import { percentText } from "../../shared/numbers.ts";
import { Badge } from "../../ui/elements.tsx";
import { Icon } from "../../ui/icon.tsx";
import { text } from "../../ui/text.ts";
import type { Gap } from "./editor/blanks.ts";
import type { ItemContent, ItemImage } from "./item-types.ts";
import { RegionPicture } from "./region-picture.tsx";
import "./bank/messages.ts";

export interface ItemSummaryProps {
  readonly content: ItemContent;
  readonly images: readonly ItemImage[];
}

const notes = [
  "feedback",
  "feedbackIfCorrect",
  "feedbackIfPartial",
  "feedbackIfWrong",
  "modelAnswer",
  "graderNotes",
] as const;

export function ItemSummary({ content, images }: ItemSummaryProps) {
  const { type, options, prompts } = content;
  const markdown = (source: string) => <Markdown source={source} imageUrl={imageUrlOf(images)} />;
  const short = (source: string) => <ShortText source={source} imageUrl={imageUrlOf(images)} />;

  function line(
    key: string | number,
    answer: ReactNode,
    { credit = 0, feedback }: { credit?: number; feedback: string },
  ) {
    const shown = type === "multiple_choice" ? Number(credit > 0) : credit;
    return (
      <li key={key}>
        <div className="grow" dir="auto">
          {answer}
          {feedback !== "" && <div className="faint">{markdown(feedback)}</div>}
        </div>
        {shown !== 0 && (
          <Badge tone={shown > 0 ? "good" : "danger"}>
            {shown === 1 ? text("bank.correct") : percentText(Math.round(shown * 100))}
          </Badge>
        )}
      </li>
    );
  }

  const keyLines = (key: ItemContent | Gap) => [
    ...key.options.map((each) => line(each.id, short(each.text), each)),
    ...key.answers.map((each, at) =>
      line(at, each.match === "exact" ? each.text : <code>{each.text}</code>, each),
    ),
    ...key.numbers.map((each, at) =>
      line(at, text(`bank.number.${each.match}`, each).replace(/ ± 0%?$/, ""), each),
    ),
  ];

  function answerLines() {
    if (type === "ordering")
      return options.map(({ id, text: source, feedback }, at) =>
        line(
          id,
          <div className="row">
            {at + 1}.{short(source)}
          </div>,
          { feedback },
        ),
      );
    if (type === "hotspot")
      return content.regions.map((each, at) => line(each.id, `${at + 1}. ${each.label}`, each));
    if (type !== "matching") return keyLines(content);
    const extras = options.filter(({ id }) => !prompts.some(({ optionId }) => optionId === id));
    return [
      ...prompts.map((each, at) =>
        line(
          at,
          <div className="row">
            {short(each.text)}
            <Icon name="next" />
            {short(options.find(({ id }) => id === each.optionId)?.text ?? "")}
          </div>,
          each,
        ),
      ),
      ...extras.map((each, at) =>
        line(`extra-${each.id}`, short(each.text), { feedback: text("bank.extra", { number: at + 1 }) }),
      ),
    ];
  }

  // A single gap needs no number.
  const onlyGap = content.gaps.length === 1 ? content.gaps[0] : undefined;
  const lines = answerLines();
  const variables = content.parameters.map(
    ({ name, kind, min, max, values, formula }) =>
      `\`${name} = ${{ range: `${min} … ${max}`, formula, list: values.join("; "), column: values.join("; ") }[kind]}\``,
  );
  const facts: { name: string; source: string; isShort?: boolean }[] = [
    { name: text("bank.units"), source: content.units.map(({ name }) => name).join(", "), isShort: true },
    { name: text("bank.variables"), source: variables.join(", ") },
    ...notes.map((name) => ({ name: text(`bank.field.${name}`), source: content[name] })),
    ...content.hints.map((source, at) => ({ name: text("bank.hint", { number: at + 1 }), source })),
    ...content.rubric.map(({ title, levels }) => ({
      name: title,
      source: levels.map((level) => `${level.title} (${level.points})`).join(" · "),
      isShort: true,
    })),
  ].filter(({ source }) => source !== "");
  return (
    <div className="stack-tight bank-summary">
      <div dir="auto">
        {markdown(onlyGap ? content.text.replace(`[[${onlyGap.id}]]`, "\\_".repeat(8)) : content.text)}
      </div>
      {type === "hotspot" && (
        <RegionPicture image={content.image} images={images} regions={content.regions} />
      )}
      {lines.length > 0 && <ul className="list">{lines}</ul>}
      {content.gaps.map((gap) => (
        <div key={gap.id}>
          {!onlyGap && <p className="faint">{text("bank.gap", { id: gap.id })}</p>}
          <ul className="list">{keyLines(gap)}</ul>
        </div>
      ))}
      {facts.map(({ name, source, isShort }) => (
        <div key={name}>
          <p className="faint">{name}</p>
          {isShort ? short(source) : markdown(source)}
        </div>
      ))}
    </div>
  );
}

/** The same for an item in the bank, by default at its newest version. */
export function StoredSummary(which: { readonly itemId: string; readonly version?: number }) {
  const found = useRead("question-bank.getItem", which);
  return (
    <Loaded of={found} lines={2}>
      {({ item, images }) => <ItemSummary content={item.content} images={images} />}
    </Loaded>
  );
}
