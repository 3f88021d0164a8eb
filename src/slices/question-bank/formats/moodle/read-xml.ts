/** Reads what all questions in Moodle XML have: https://docs.moodle.org/en/Moodle_XML_format */

import { unescape as percentDecoded } from "node:querystring";
import { excerpt, Unconvertible } from "#engines/xml/unconvertible.ts";
import type { IsHarmless, Xml } from "#engines/xml/xml.ts";
import { plainFromHtml } from "../markup/from-html.ts";
import { type Draft, type ReadItem, readItem, type Source } from "../read-item.ts";
import { notAQuestion, numberOf, type Reading, sumOf } from "../reading.ts";
import { readDatasets } from "./datasets.ts";
import { keyReaders } from "./read-keys.ts";
import { categoryOf, fromMoodle } from "./text.ts";

/** Layout, settings that are off, and the penalties that Moodle fills in when no one chooses one. */
const isHarmless: IsHarmless = (name, value) =>
  /^(@format|@encoding|answernumbering|numberingstyle|showstandardinstruction|shownumcorrect|showgrading|layouttype|responsefieldlines|responserequired|correctanswer(format|length)|tolerance(type)?|single|shuffleanswers)$/.test(
    name,
  ) ||
  /^(0(\.0*)?|false)$/.test(value) ||
  (name === "penalty" && /^(0\.33+0*|0\.10*|1(\.0*)?)$/.test(value));

export function* readMoodleXml(quiz: Xml, { images, ignore }: Source): Generator<ReadItem> {
  let category: string[] = [];
  for (const question of quiz.children("question")) {
    if (question.attribute("type") === "category") {
      category = categoryOf(question.child("category")?.value("text") ?? question.value("category") ?? "");
      for (const part of question.unread(isHarmless)) ignore(`category ${part}`);
    } else
      yield readItem(`line ${question.line}`, images, (reading) => ({
        ...questionOf(question, reading),
        category,
      }));
    question.dismiss();
  }
  quiz.unread(isHarmless).forEach(ignore);
}

function questionOf(question: Xml, reading: Reading): Draft {
  reading.title = plainFromHtml(question.child("name")?.value("text"), (note) => reading.note(note));
  const type = question.attribute("type") ?? "";
  if (type === "description") throw new Unconvertible(notAQuestion);
  const readKey = keyReaders.get(type);
  if (readKey === undefined)
    throw new Unconvertible(`Lyceum has nothing like Moodle's question type "${excerpt(type)}".`);
  const datasets = readDatasets(question, reading);
  const stem = question.child("questiontext");
  const files = embeddedFiles(question, reading);
  const rich = (element: Xml | undefined, edit = (typed: string) => typed) => {
    files.lookIn(element);
    return fromMoodle(
      datasets.text(edit(typedIn(element))),
      element?.attribute("format") ?? stem?.attribute("format") ?? "moodle",
      reading,
    );
  };
  const key = readKey({
    question,
    reading,
    rich,
    formula: datasets.formula,
    stem: typedIn(stem),
    inStem: (typed) => rich(stem, () => typed),
  });
  // Moodle 1.9 had one image below the text.
  const oldImage = question.value("image");
  const oldBytes = question.value("image_base64");
  const below =
    oldImage && reading.restore(reading.image(oldBytes ? `data:;base64,${oldBytes}` : oldImage, ""));
  const content = {
    ...key,
    text: `${key.text ?? rich(stem)}\n\n${below ?? ""}`,
    parameters: datasets.parameters,
    feedback: rich(question.child("generalfeedback")),
    feedbackIfCorrect: rich(question.child("correctfeedback")),
    feedbackIfPartial: rich(question.child("partiallycorrectfeedback")),
    feedbackIfWrong: rich(question.child("incorrectfeedback")),
    hints: question
      .children("hint")
      .map((hint) => rich(hint))
      .filter(Boolean),
  };
  if (question.all("clearwrong").length > 0) reading.note("Wrong answers aren't cleared after a hint.");
  const grade = numberOf(question.value("defaultgrade"), 1);
  const points = /cloze|multianswer/.test(type)
    ? sumOf((key.gaps ?? []).map(({ weight = 1 }) => weight))
    : grade;
  const tags = question.all("tag").flatMap((each) => each.value("text") ?? []);
  reading.leftOut([...files.unused(), ...question.unread(isHarmless)]);
  return { content, points, tags };
}

/** Some programs put HTML into `<text>` without escaping it. */
function typedIn(element: Xml | undefined): string {
  const text = element?.child("text");
  if (text === undefined) return element?.text() ?? "";
  return text.children().length > 0 ? text.html() : text.text();
}

/** Each text has its own files, so two options can both have an `image.png`. */
function embeddedFiles(question: Xml, reading: Reading) {
  const outside = reading.images;
  const unused = new Set(question.all("file"));
  return {
    unused: () =>
      [...unused].map((file) => {
        file.dismiss();
        return `file (${file.attribute("name")})`;
      }),
    lookIn(element: Xml | undefined) {
      reading.images = (address) => {
        const path = percentDecoded(String(address).replace(/^@@PLUGINFILE@@|\?.*/g, ""));
        const file = element
          ?.children("file")
          .find((each) => `${each.attribute("path") ?? "/"}${each.attribute("name")}` === path);
        if (file === undefined) return outside(address);
        unused.delete(file);
        return outside(Buffer.from(file.text(), "base64"));
      };
    },
  };
}
