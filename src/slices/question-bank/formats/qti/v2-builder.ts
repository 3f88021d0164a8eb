/** Collects the declarations, rules and feedback of a QTI 2.2 or 3.0 item while its body is written. */

import { type Attributes, type Content, escaped, tag } from "#engines/xml/tags.ts";
import { fieldsOfType, type ItemContent } from "../../item/content.ts";
import { tidyNumber } from "../../item/formula.ts";

interface Case {
  /** An expression. */
  readonly when: string;
  readonly credit?: number;
  readonly feedback?: string;
}

const dashed = (name: string) => name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

export function v2Builder(format: "qti_2" | "qti_3", points: number, html: (markdown: string) => string) {
  const declarations: string[] = [];
  const rules: string[] = [];
  const feedback: string[] = [];

  /** An element of QTI, by its name in version 2. */
  function qti(name: string, attributes: Attributes, ...content: Content[]): string {
    if (format === "qti_2") return tag(name, attributes, content);
    return tag(
      `qti-${dashed(name)}`,
      Object.fromEntries(Object.entries(attributes).map(([key, each]) => [dashed(key), each])),
      content,
    );
  }
  const wrapped = (content: string) => (format === "qti_3" ? qti("contentBody", {}, content) : content);
  const variable = (identifier: string) => qti("variable", { identifier });
  const value = (baseType: string, text: string | number) =>
    qti("baseValue", { baseType }, escaped(String(text)));
  const set = (identifier: string, expression: string) => qti("setOutcomeValue", { identifier }, expression);
  const scoreIs = (comparison: string, limit: number) =>
    qti(comparison, {}, variable("SCORE"), value("float", limit));
  const outcome = (identifier: string, initial: number) =>
    qti(
      "outcomeDeclaration",
      { identifier, cardinality: "single", baseType: "float" },
      qti("defaultValue", {}, qti("value", {}, String(initial))),
    );

  function show(text: string, identifier = `ANSWER_${feedback.length + 1}`): string {
    if (text === "") return "";
    feedback.push(
      qti(
        "modalFeedback",
        { outcomeIdentifier: "FEEDBACK", identifier, showHide: "show" },
        wrapped(html(text)),
      ),
    );
    return set("FEEDBACK", qti("multiple", {}, variable("FEEDBACK"), value("identifier", identifier)));
  }

  /** Only the first branch whose condition holds is taken. */
  function choose(branches: readonly (readonly [condition: string, ...actions: string[]])[]): void {
    if (branches.some(([, ...actions]) => actions.join("") !== ""))
      rules.push(
        qti(
          "responseCondition",
          {},
          branches.map((branch, at) => qti(at === 0 ? "responseIf" : "responseElseIf", {}, branch)),
        ),
      );
  }

  return {
    points,
    qti,
    wrapped,
    variable,
    value,
    declare(
      identifier: string,
      cardinality: string,
      baseType: string,
      correct: readonly string[],
      mapping = "",
    ): void {
      const key =
        correct.length > 0 &&
        qti(
          "correctResponse",
          {},
          correct.map((each) => qti("value", {}, escaped(each))),
        );
      declarations.push(qti("responseDeclaration", { identifier, cardinality, baseType }, key, mapping));
    },
    setScore: (expression: string) => void rules.push(set("SCORE", expression)),
    /** The first case that applies earns its credit, of this share of the points. */
    award(cases: readonly Case[], share = 1): void {
      const add = (amount: number) =>
        amount === 0
          ? ""
          : set("SCORE", qti("sum", {}, variable("SCORE"), value("float", tidyNumber(amount))));
      choose(
        cases.map((each) => [each.when, add((each.credit ?? 1) * share * points), show(each.feedback ?? "")]),
      );
    },
    /** The whole content of the item. */
    around(body: string, content: ItemContent): Content {
      // Three thirds can add up to a little less than one.
      const full = points - 1e-6;
      const zero = set("SCORE", value("float", 0));
      if (fieldsOfType[content.type].includes("scoring"))
        choose([[scoreIs("lt", content.scoring === "all_or_nothing" ? full : 0), zero]]);
      choose([
        [scoreIs("gte", full), show(content.feedbackIfCorrect, "CORRECT")],
        [scoreIs("gt", 1e-6), show(content.feedbackIfPartial, "PARTLY_CORRECT")],
        [scoreIs("lte", 1e-6), show(content.feedbackIfWrong, "INCORRECT")],
      ]);
      const general = show(content.feedback, "GENERAL");
      return [
        declarations,
        outcome("SCORE", 0),
        outcome("MAXSCORE", points),
        qti("outcomeDeclaration", {
          identifier: "FEEDBACK",
          cardinality: "multiple",
          baseType: "identifier",
        }),
        body,
        qti("responseProcessing", {}, zero, rules, general),
        feedback,
      ];
    },
  };
}
export type V2Builder = ReturnType<typeof v2Builder>;
