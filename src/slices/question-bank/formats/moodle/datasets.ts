/** The wildcards of Moodle's calculated questions, `{a}` and `{={a}*2}`, and their values. */
import type { z } from "zod";
import { escaped, fieldTags, tag } from "#engines/xml/tags.ts";
import type { Xml } from "#engines/xml/xml.ts";
import type { ItemContent } from "../../item/content.ts";
import type { ItemParameter } from "../../item/parts.ts";
import { valuesOf } from "../../item/variant.ts";
import { numberOf, type Reading } from "../reading.ts";

/** Moodle's own limit. */
const rowsMax = 100;

/** The parameters of a question, and functions that rewrite its formulas and texts. */
export function readDatasets(question: Xml, reading: Reading) {
  const names = new Map<string, string>();
  const parameters = question.all("dataset_definition").map((definition): z.input<typeof ItemParameter> => {
    const field = (name: string) => definition.child(name)?.value("text");
    const name = (field("name") ?? "").replaceAll(/\W/g, "_");
    names.set(field("name") ?? "", name);
    const values = definition
      .all("dataset_item")
      .toSorted((one, other) => numberOf(one.value("number"), 0) - numberOf(other.value("number"), 0))
      .map((each) => numberOf(each.value("value")));
    // Moodle only draws from the values. The rest says how they were made.
    definition.dismiss();
    if (values.length > 0) return { name, kind: "column", values };
    if (field("distribution") === "loguniform")
      reading.note(`The values of ${name} are drawn evenly, not logarithmically.`);
    return {
      name,
      min: numberOf(field("minimum")),
      max: numberOf(field("maximum")),
      step: Number(`1e${-numberOf(field("decimals"), 0)}`),
    };
  });
  // Moodle only uses the rows that every wildcard has.
  const rows = Math.min(...parameters.flatMap(({ values }) => values?.length ?? []));
  for (const { values } of parameters) values?.splice(rows);
  const formula = (typed: string) =>
    typed.replaceAll(/\{([^{}]+)\}/g, (_, name: string) => names.get(name) ?? name);
  const text = (typed: string) =>
    typed.replaceAll(
      /\{=((?:[^{}]|\{[^{}]+\})+)\}|\{([^{}]+)\}/g,
      (whole, calculated?: string, name = "") => {
        if (calculated !== undefined && names.size > 0) return reading.keep(`{{=${formula(calculated)}}}`);
        return names.has(name) ? reading.keep(`{{${names.get(name)}}}`) : whole;
      },
    );
  return { parameters, formula, text };
}

/** Format 1 counts decimals, and format 2 significant digits. */
interface Rounding {
  readonly format: number;
  readonly digits: number;
}

/** A text in Moodle's notation, with each of its formulas rounded. */
export function withRounding(typed: string, { format, digits }: Rounding, reading: Reading): string {
  const name = format === 1 ? "round" : "sigfig";
  return typed.replaceAll(/\{=((?:[^{}]|\{[^{}]+\})+)\}/g, (whole, formula: string) => {
    if (digits > (format === 1 ? 0 : 1))
      reading.note("Calculated options are shown without trailing zeros: 2.5 instead of 2.50.");
    const own = roundingOf(formula);
    return own?.format === format && own.digits === digits ? whole : `{=${name}(${formula}, ${digits})}`;
  });
}

/** The rounding that is the last step of a formula, if any. */
export function roundingOf(formula: string): Rounding | undefined {
  const [, name, inner = "", digits] = /^(round|sigfig)\((.*), ?(\d+)\)$/.exec(formula) ?? [];
  let depth = 0;
  // The call must enclose the whole formula. The pattern alone would also match round(a, 1) + round(b, 1).
  const isWhole = [...inner].every((sign) => {
    depth += Number(sign === "(") - Number(sign === ")");
    return depth >= 0;
  });
  return name && isWhole ? { format: name === "round" ? 1 : 2, digits: Number(digits) } : undefined;
}

/** The other direction. Moodle has only tables of values, so other parameters are drawn now. */
export function writeDatasets(content: ItemContent) {
  const names = content.parameters.map(({ name }) => name);
  const formula = (typed: string) =>
    typed
      .replaceAll("^", "**")
      .replaceAll(/\b[A-Za-z_]\w*\b(?!\s*\()/g, (name) => {
        if (names.includes(name)) return `{${name}}`;
        return name === "e" ? "exp(1)" : `${name}()`;
      })
      .replaceAll(/\bln\(/g, "log(");
  const text = (typed: string) =>
    typed.replaceAll(/\{\{(=?)([^{}]+)\}\}/g, (whole, isFormula: string, inside: string) => {
      if (isFormula && names.length > 0) return `{=${formula(inside)}}`;
      return names.includes(inside.trim()) ? `{${inside.trim()}}` : whole;
    });
  const isTable = content.parameters.every(({ kind }) => kind === "column");
  const drawn = isTable
    ? []
    : Array.from({ length: rowsMax }, (_, seed) => valuesOf(content.parameters, seed));
  const definitions = content.parameters.map(({ name, values: column }) => {
    const values = isTable ? column.slice(0, rowsMax) : drawn.map((row) => Number(row.get(name) ?? 0));
    const settings = {
      status: "private",
      name,
      distribution: "uniform",
      minimum: Math.min(...values),
      maximum: Math.max(...values),
      decimals: Math.max(...values.map((value) => String(value).split(".")[1]?.length ?? 0)),
    };
    return tag(
      "dataset_definition",
      {},
      Object.entries(settings).map(([key, value]) => tag(key, {}, tag("text", {}, escaped(String(value))))),
      fieldTags({ type: "calculated", itemcount: values.length, number_of_items: values.length }),
      tag(
        "dataset_items",
        {},
        values.map((value, at) => tag("dataset_item", {}, fieldTags({ number: at + 1, value }))),
      ),
    );
  });
  return {
    formula,
    text,
    definitions: names.length > 0 && [
      fieldTags({ synchronize: 0 }),
      tag("dataset_definitions", {}, definitions),
    ],
  };
}
