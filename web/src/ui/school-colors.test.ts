import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { accentColors, luminance, parseColor } from "./school-colors.ts";

const css = readFileSync(new URL("tokens.css", import.meta.url), "utf8");
const tokens = [...css.matchAll(/(--[\w-]+): light-dark\((#\w{6}), (#\w{6})\)/g)].map(([, name, ...pair]) => [
  name,
  pair,
]);
const backgrounds = ["paper", "surface", "surface-sunk", "surface-raised", "accent-soft", "on-accent"];
const pairs = [
  ...backgrounds.flatMap((name) => [
    ["accent", name],
    ["accent-strong", name],
  ]),
  ...["ink", "ink-soft", "ink-faint"].map((name) => [name, "accent-soft"]),
];

test("text has a contrast of 4.5 in light and dark mode, whatever color a school chooses", () => {
  const steps = ["00", "22", "55", "80", "bb", "ff"];
  for (const hex of steps.flatMap((red) =>
    steps.flatMap((green) => steps.map((blue) => `#${red}${green}${blue}`)),
  )) {
    const colors: Record<string, readonly string[]> = { ...Object.fromEntries(tokens), ...accentColors(hex) };
    for (const pair of pairs)
      for (const mode of [0, 1]) {
        const both = pair.map((name) => luminance(parseColor(colors[`--${name}`]?.[mode] ?? "")) + 0.05);
        assert(Math.max(...both) / Math.min(...both) >= 4.5, `${hex}: ${pair.join(" on ")}, mode ${mode}`);
      }
  }
});
