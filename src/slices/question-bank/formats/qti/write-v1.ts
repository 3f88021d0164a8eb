/** Writes QTI 1.2 for Canvas. It only uses what Canvas itself exports, because Canvas ignores other rules. */

import { type Content, escaped, fieldTags, tag, xmlDeclaration } from "#engines/xml/tags.ts";
import type { ItemContent } from "../../item/content.ts";
import type { NewItem } from "../../schema.ts";
import { answersThatMatch, boundsOf, centered } from "../answers.ts";
import { unescapeMarkdown } from "../markup/markdown.ts";
import { htmlWriter } from "../markup/to-html.ts";
import { percentOf } from "../reading.ts";
import { type ExportedImages, fixed, noSuchType, withGaps } from "../writing.ts";

/** A quiz with these items. */
export function v1File(ident: string, title: string, items: readonly string[]): string {
  const assessment = tag("assessment", { ident, title }, tag("section", { ident: "root_section" }, items));
  return `${xmlDeclaration}${tag("questestinterop", { xmlns: "http://www.imsglobal.org/xsd/ims_qtiasiv1p2" }, assessment)}\n`;
}

const response = "response1";
const material = (text: string, texttype = "text/plain") =>
  tag("material", {}, tag("mattext", { texttype }, escaped(text)));
const plain = (markdown: string) => material(unescapeMarkdown(markdown));
const is = (value: string | number, respident = response, test = "varequal") =>
  tag(test, { respident }, escaped(String(value)));
const condition = (test: Content, goesOn: boolean, ...actions: string[]) =>
  tag("respcondition", { continue: goesOn ? "Yes" : "No" }, tag("conditionvar", {}, test), actions);
const earn = (action: string, share: number) =>
  tag("setvar", { action, varname: "SCORE" }, String(percentOf(share)));
const typed = (fibtype?: string) =>
  tag(
    "response_str",
    { ident: response, rcardinality: "Single" },
    tag("render_fib", { fibtype }, tag("response_label", { ident: "answer1" })),
  );
const isRight = ({ credit }: { credit: number }) => credit === 1;
/** Canvas wants numbers as ids. */
const numbered = <Part>(parts: readonly Part[], group = 0) =>
  parts.map((part, at) => ({ ...part, ident: 1_000 * (group + 1) + at }));
const labels = (options: readonly { ident: number; text: string }[], write: (text: string) => string) =>
  options.map(({ ident, text }) => tag("response_label", { ident }, write(text)));

interface Shape {
  readonly type: string;
  readonly text?: string;
  readonly responses: Content;
  /** Each of these tests earns all points. */
  readonly correct?: readonly Content[];
  /** Each of these earns an equal part. */
  readonly parts?: readonly string[];
  readonly comments?: readonly { ident: number; test: Content; feedback: string }[];
}

export function writeV1(item: NewItem, ident: string, images: ExportedImages): string {
  const content = fixed(item.content);
  const html = htmlWriter((id) => `%24IMS-CC-FILEBASE%24/images/${images(id).fileName}`);
  const rich = (markdown: string) => material(html(markdown), "text/html");
  const {
    type,
    text = content.text,
    responses,
    correct = [],
    parts = [],
    comments = [],
  } = shapeOf(content, rich);
  const feedback = new Map<string, string>();
  const show = (linkrefid: string, markdown: string) => {
    if (markdown === "") return "";
    feedback.set(linkrefid, tag("itemfeedback", { ident: linkrefid }, tag("flow_mat", {}, rich(markdown))));
    return tag("displayfeedback", { feedbacktype: "Response", linkrefid });
  };
  const comment = (test: Content, name: string, markdown: string) =>
    markdown && condition(test, true, show(name, markdown));
  const rules = [
    comment(tag("other"), "general_fb", content.feedback),
    comments.map((each) => comment(each.test, `${each.ident}_fb`, each.feedback)),
    correct.map((test) =>
      condition(test, false, earn("Set", 1), show("correct_fb", content.feedbackIfCorrect)),
    ),
    parts.map((test) => condition(test, true, earn("Add", 1 / parts.length))),
    parts.length > 0 &&
      content.feedbackIfCorrect &&
      condition(tag("and", {}, parts), false, show("correct_fb", content.feedbackIfCorrect)),
    comment(tag("other"), "general_incorrect_fb", content.feedbackIfWrong),
    correct.length + parts.length === 0 && condition(tag("other"), false),
  ];
  const fields = Object.entries({ question_type: `${type}_question`, points_possible: item.points });
  return tag(
    "item",
    { ident, title: item.title },
    tag(
      "itemmetadata",
      {},
      tag(
        "qtimetadata",
        {},
        fields.map(([fieldlabel, fieldentry]) =>
          tag("qtimetadatafield", {}, fieldTags({ fieldlabel, fieldentry })),
        ),
      ),
    ),
    tag("presentation", {}, rich(text), responses),
    tag(
      "resprocessing",
      {},
      tag(
        "outcomes",
        {},
        tag("decvar", { maxvalue: 100, minvalue: 0, varname: "SCORE", vartype: "Decimal" }),
      ),
      rules,
    ),
    [...feedback.values()],
  );
}

function shapeOf(content: ItemContent, rich: (markdown: string) => string): Shape {
  const options = numbered(content.options).map((each) => ({ ...each, test: is(each.ident) }));
  const choice = (rcardinality: string, write = rich) =>
    tag("response_lid", { ident: response, rcardinality }, tag("render_choice", {}, labels(options, write)));
  const tests = (parts: readonly { test: string }[]) => parts.map(({ test }) => test);
  switch (content.type) {
    case "single_choice":
      return {
        type: "multiple_choice",
        responses: choice("Single"),
        correct: tests(options.filter(isRight)),
        comments: options,
      };
    case "true_false":
      return {
        type: "true_false",
        responses: choice("Single", plain),
        correct: tests(options.filter(isRight)),
        comments: options,
      };
    case "multiple_choice":
      return {
        type: "multiple_answers",
        responses: choice("Multiple"),
        correct: [
          tag(
            "and",
            {},
            options.map(({ credit, test }) => (credit > 0 ? test : tag("not", {}, test))),
          ),
        ],
        comments: options,
      };
    case "short_text": {
      const answers = numbered(answersThatMatch(content.answers, ["exact"]).filter(isRight)).map((each) => ({
        ...each,
        test: is(each.text),
      }));
      return { type: "short_answer", responses: typed(), correct: [tests(answers)], comments: answers };
    }
    case "numeric": {
      const numbers = numbered(content.numbers.filter((each) => isRight(each) && each.match !== "any")).map(
        (each) => {
          const [min, max] = boundsOf(each);
          return {
            ...each,
            test: tag(
              "or",
              {},
              is(centered(each)[0]),
              tag("and", {}, is(min, response, "vargte"), is(max, response, "varlte")),
            ),
          };
        },
      );
      return { type: "numerical", responses: typed("Decimal"), correct: tests(numbers), comments: numbers };
    }
    case "matching": {
      const prompts = numbered(content.prompts, 1);
      return {
        type: "matching",
        responses: prompts.map(({ ident, text }) =>
          tag(
            "response_lid",
            { ident: `response_${ident}` },
            rich(text),
            tag("render_choice", {}, labels(options, plain)),
          ),
        ),
        parts: prompts.map(({ ident, optionId }) =>
          is(options.find(({ id }) => id === optionId)?.ident ?? "", `response_${ident}`),
        ),
      };
    }
    case "ordering": {
      const list = tag(
        "render_extension",
        {},
        tag("ims_render_object", { shuffle: "Yes" }, tag("flow_label", {}, labels(options, rich))),
      );
      return {
        type: "ordering",
        responses: tag("response_lid", { ident: response, rcardinality: "Ordered" }, list),
        correct: [tests(options)],
      };
    }
    case "gap_text":
      return blanksOf(content);
    case "essay":
      return { type: "essay", responses: typed() };
    case "file_upload":
      return { type: "file_upload", responses: [] };
    case "hotspot":
    case "math":
    case "steps":
      throw noSuchType();
  }
}

/** In Canvas, either all gaps are lists, or all are typed. */
function blanksOf(content: ItemContent): Shape {
  const areLists = content.gaps.every(({ kind }) => kind === "dropdown");
  const gaps = content.gaps.map(({ options, answers, numbers }, at) => {
    const all: { text: string; credit: number; feedback: string }[] = [
      ...options.map((each) => ({ ...each, text: unescapeMarkdown(each.text) })),
      ...answersThatMatch(answers, ["exact"]),
      ...numbers.map((each) => ({ ...each, text: centered(each)[0] })),
    ];
    const name = `gap${at + 1}`;
    return {
      name,
      listed: numbered(areLists ? all : all.filter(isRight), at).map((each) => ({
        ...each,
        test: is(each.ident, `response_${name}`),
      })),
    };
  });
  return {
    type: areLists ? "multiple_dropdowns" : "fill_in_multiple_blanks",
    text: withGaps(content.text, content, (_, at) => `[gap${at + 1}]`),
    responses: gaps.map(({ name, listed }) =>
      tag(
        "response_lid",
        { ident: `response_${name}` },
        material(name),
        tag("render_choice", {}, labels(listed, material)),
      ),
    ),
    parts: gaps.map(({ listed }) => listed.find(isRight)?.test ?? ""),
    comments: gaps.flatMap(({ listed }) => listed),
  };
}
