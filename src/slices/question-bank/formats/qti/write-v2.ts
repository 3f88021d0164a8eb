/** Writes an item of QTI 2.2 or 3.0. */

import { type Attributes, type Content, escaped, tag, xmlDeclaration } from "#engines/xml/tags.ts";
import { imageIn } from "#shared/questions/image-ids.ts";
import type { ItemContent } from "../../item/content.ts";
import type { ItemOption, ItemRegion } from "../../item/parts.ts";
import { bestOf } from "../../item/score.ts";
import type { NewItem } from "../../schema.ts";
import { answersThatMatch, centered } from "../answers.ts";
import { temml } from "../markup/libraries.ts";
import { mathJaxOf, type Tex } from "../markup/markdown.ts";
import { htmlWriter } from "../markup/to-html.ts";
import { sumOf, withoutExponent } from "../reading.ts";
import { type ExportedImages, fixed, noSuchType, withGaps } from "../writing.ts";
import type { Keyed } from "./trials.ts";
import { type V2Builder, v2Builder } from "./v2-builder.ts";

const namespaces = {
  qti_2: "http://www.imsglobal.org/xsd/imsqti_v2p2",
  qti_3: "http://www.imsglobal.org/xsd/imsqtiasi_v3p0",
};

export function writeV2(
  format: keyof typeof namespaces,
  item: NewItem,
  identifier: string,
  images: ExportedImages,
): string {
  const content = fixed(item.content);
  const addressOf = (id: string) => `images/${images(id).fileName}`;
  const html = htmlWriter(addressOf, mathOf);
  // Without any points, the rules couldn't tell right from wrong.
  const builder = v2Builder(format, item.points || 1, html);
  const body = bodyOf(content, { ...builder, html, addressOf });
  const { qti, wrapped } = builder;
  const notes =
    content.graderNotes &&
    qti("rubricBlock", { view: "scorer", use: "scoring" }, wrapped(html(content.graderNotes)));
  const attributes = {
    xmlns: namespaces[format],
    identifier,
    title: item.title,
    adaptive: false,
    timeDependent: false,
  };
  return `${xmlDeclaration}${qti("assessmentItem", attributes, builder.around(qti("itemBody", {}, notes, body), content))}\n`;
}

/** MathML with the TeX inside, so that it can be edited again. */
function mathOf(formula: Tex): string {
  try {
    return temml()
      .renderToString(formula.tex, {
        displayMode: formula.isBlock,
        annotate: true,
        xml: true,
        throwOnError: true,
      })
      .replaceAll(/ (class|style)="[^"]*"/g, "");
  } catch {
    return escaped(mathJaxOf(formula));
  }
}

type Tools = V2Builder & { html(markdown: string): string; addressOf(imageId: string): string };

const response = "RESPONSE";
const inline = (html: string) => html.replaceAll(/<\/?p>/g, "");

function bodyOf(content: ItemContent, tools: Tools): Content {
  const { qti, html, declare, award, value, variable } = tools;
  const { options, shuffle, prompts, gaps } = content;
  const ids = options.map((_, at) => `${response}_${at + 1}`);
  const choices = (name: string, attributes: Attributes = {}) =>
    options.map(({ text }, at) => qti(name, { identifier: ids[at], ...attributes }, html(text)));
  const below = (name: string, attributes: Attributes, ...inside: Content[]) => [
    html(content.text),
    qti(name, { responseIdentifier: response, ...attributes }, inside),
  ];
  const has = (baseType: string, member = "") =>
    qti("member", {}, value(baseType, member), variable(response));
  const isCorrect = qti("match", {}, variable(response), qti("correct", { identifier: response }));
  switch (content.type) {
    case "single_choice":
    case "true_false":
      return below(
        "choiceInteraction",
        { shuffle: shuffle && content.type !== "true_false", maxChoices: 1 },
        oneOf(options, response, 1, tools).map(([identifier, text]) =>
          qti("simpleChoice", { identifier }, text),
        ),
      );
    case "multiple_choice": {
      const isSummed = content.scoring !== "all_or_nothing";
      declare(
        response,
        "multiple",
        "identifier",
        ids.filter((_, at) => (options[at]?.credit ?? 0) > 0),
      );
      for (const [at, option] of options.entries())
        award([{ ...option, when: has("identifier", ids[at]) }], Number(isSummed));
      if (!isSummed) award([{ when: isCorrect }]);
      return below("choiceInteraction", { shuffle, maxChoices: 0 }, choices("simpleChoice"));
    }
    case "short_text":
    case "numeric":
      return [html(content.text), tag("p", {}, entry(content, response, 1, tools))];
    case "gap_text":
      return withGaps(html(content.text), content, (gap, at) => {
        const [name, share] = [`GAP${at + 1}`, gap.weight / sumOf(gaps.map(({ weight }) => weight))];
        if (gap.kind !== "dropdown") return entry(gap, name, share, tools);
        const listed = oneOf(gap.options, name, share, tools).map(([identifier, text]) =>
          qti("inlineChoice", { identifier }, inline(text)),
        );
        return qti("inlineChoiceInteraction", { responseIdentifier: name, shuffle: gap.shuffle }, listed);
      });
    case "matching": {
      const pairs = prompts.map(
        ({ optionId }, at) => `PROMPT_${at + 1} ${ids[options.findIndex(({ id }) => id === optionId)]}`,
      );
      declare(response, "multiple", "directedPair", pairs);
      for (const pair of pairs) award([{ when: has("directedPair", pair) }], 1 / pairs.length);
      return below(
        "matchInteraction",
        { shuffle, maxAssociations: pairs.length },
        qti(
          "simpleMatchSet",
          {},
          prompts.map(({ text }, at) =>
            qti("simpleAssociableChoice", { identifier: `PROMPT_${at + 1}`, matchMax: 1 }, html(text)),
          ),
        ),
        qti("simpleMatchSet", {}, choices("simpleAssociableChoice", { matchMax: 0 })),
      );
    }
    case "ordering":
      declare(response, "ordered", "identifier", ids);
      for (const [at, id] of ids.entries())
        award(
          [
            {
              when: qti(
                "match",
                {},
                qti("index", { n: at + 1 }, variable(response)),
                value("identifier", id),
              ),
            },
          ],
          1 / ids.length,
        );
      return below("orderInteraction", { shuffle: true }, choices("simpleChoice"));
    case "hotspot": {
      const { imageId = "", alt = "" } = imageIn(content.image) ?? {};
      const data = tools.addressOf(imageId);
      const areas = content.regions.map((region) =>
        qti("areaMapEntry", { ...coordinatesOf(region), mappedValue: region.credit * tools.points }),
      );
      declare(response, "single", "point", [], qti("areaMapping", { defaultValue: 0 }, areas));
      tools.setScore(qti("mapResponsePoint", { identifier: response }));
      return below(
        "selectPointInteraction",
        { maxChoices: 1 },
        tag("object", { data, type: `image/${data.split(".").at(-1)}` }, escaped(alt)),
      );
    }
    case "essay":
      declare(response, "single", "string", content.modelAnswer === "" ? [] : [content.modelAnswer]);
      return below("extendedTextInteraction", {});
    case "file_upload":
      declare(response, "single", "file", []);
      return below("uploadInteraction", {});
    case "math":
    case "steps":
      throw noSuchType();
  }
}

/** Declares and scores a choice of one. Returns the id and HTML of each option. */
function oneOf(
  options: readonly ItemOption[],
  name: string,
  share: number,
  { qti, declare, award, variable, value, html }: Tools,
): [string, string][] {
  const named = options.map((option, at) => ({ ...option, id: `${name}_${at + 1}` }));
  declare(name, "single", "identifier", [bestOf(named)?.id ?? ""]);
  award(
    named.map((option) => ({
      ...option,
      when: qti("match", {}, variable(name), value("identifier", option.id)),
    })),
    share,
  );
  return named.map(({ id, text }) => [id, html(text)]);
}

/** A field for a text or number. */
function entry(
  key: Keyed,
  name: string,
  share: number,
  { qti, declare, award, variable, value }: Tools,
): string {
  const accepted = [
    ...answersThatMatch(key.answers, ["exact"]).map((each) => ({
      ...each,
      when: qti(
        "stringMatch",
        { caseSensitive: key.isCaseSensitive },
        variable(name),
        value("string", each.text),
      ),
    })),
    ...key.numbers
      .filter(({ match }) => match !== "any")
      .map((each) => {
        const [text = "", tolerance] = centered(each).map(withoutExponent);
        const mode =
          tolerance === "0" ? { toleranceMode: "exact" } : { toleranceMode: "absolute", tolerance };
        return { ...each, text, when: qti("equal", mode, variable(name), value("float", text)) };
      }),
  ];
  declare(name, "single", key.numbers.length > 0 ? "float" : "string", [bestOf(accepted)?.text ?? ""]);
  award(accepted, share);
  return qti("textEntryInteraction", { responseIdentifier: name });
}

/** In whole percent, because we don't know the size of the image here, and QTI allows no fractions. */
function coordinatesOf({ shape, points }: ItemRegion): Attributes {
  const shares = points.flatMap(({ x, y }) => [x, y]);
  const [x = 0, y = 0, otherX = 0, otherY = 0] = shares;
  const [name, numbers] = (
    {
      polygon: ["poly", shares],
      rectangle: [
        "rect",
        [Math.min(x, otherX), Math.min(y, otherY), Math.max(x, otherX), Math.max(y, otherY)],
      ],
      ellipse: [
        "ellipse",
        [x + otherX, y + otherY, x - otherX, y - otherY].map((twice) => Math.abs(twice) / 2),
      ],
    } as const
  )[shape];
  return { shape: name, coords: numbers.map((share) => `${Math.round(share * 100)}%`).join(",") };
}
