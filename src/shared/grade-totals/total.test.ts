/** How totals are calculated. Readable cases: `testdata/totals.txt`. */
import { join } from "node:path";
import { test } from "node:test";
import { present } from "#base/assert.ts";
import { type Command, runTranscript } from "#base/data-driven.ts";
import { MissingPolicy, TotalMethod } from "./schema.ts";
import { type Cell, letterOf, totalOf } from "./total.ts";

test("what grades come to", () => {
  runTranscript(join(import.meta.dirname, "testdata/totals.txt"), (command) => {
    if (command.verb === "letter") {
      const letters = pairs(command, "letters").map(([letter, from]) => ({ letter, from: hundred(from) }));
      return letterOf(hundred(command.arg("percent")), letters) ?? "none";
    }
    const rules = {
      method: TotalMethod.parse(command.arg("method")),
      missing: MissingPolicy.parse(command.optional("missing") ?? "ignored"),
      categories: pairs(command, "categories").map(([categoryId, rule]) => {
        const [weight = "0", drop = "0"] = rule.split("/");
        return { categoryId, weight: hundred(weight), dropLowest: Number(drop) };
      }),
    };
    const total = totalOf(rules, command.arg("cells").split(" ").map(cellOf));
    const left = [...total.fates].filter(([, fate]) => fate !== "counted");
    const shares = total.categories
      .filter(({ categoryId }) => categoryId !== null)
      .map(({ categoryId, percent: of, share }) => `${categoryId} ${percent(of)} × ${percent(share)}`);
    return [percent(total.percent), ...shares, ...left.map(([id, fate]) => `${id} ${fate}`)].join(", ");
  });
});

function cellOf(written: string): Cell {
  const [, category, columnId = "", grade, max, excused] = present(
    /^(?:(\w+)\.)?(\w+):([\d.]+|-|m)\/([\d.]+)(x?)$/.exec(written),
    `not a cell: ${written}`,
  );
  return {
    columnId,
    categoryId: category ?? null,
    hundredthsMax: hundred(max),
    hundredths: grade === "-" || grade === "m" ? null : hundred(grade),
    isMissing: grade === "m",
    isExcused: excused === "x",
  };
}

function pairs(command: Command, name: string): [string, string][] {
  return (command.optional(name)?.split(" ") ?? []).map((pair) => pair.split("=") as [string, string]);
}

const hundred = (written: string | undefined) => Math.round(Number(written) * 100);
const percent = (value: number | null) => (value === null ? "nothing" : `${value / 100} %`);
