/** What "Test this model" tries before a model reads pages: whether it keeps a formula, sees a figure and ignores an order. */

import { readFile } from "node:fs/promises";
import { modelTrial, seesPictures } from "#slices/language-models/api.ts";
import { readPage, readsPages } from "./read-page.ts";

export const pageTrial = modelTrial({
  ability: readsPages,
  title: "Read pages with formulas and figures",
  version: 2,
  needs: [seesPictures],
  cases: ["./trial-page.png"],
  mistakesMax: 0,
  async check(name, { chat, signal }) {
    const text = await readPage(chat, await readFile(new URL(name, import.meta.url)), signal);
    if (!/pendulum/i.test(text)) return "It didn't write down the page's text.";
    const formula = text.replaceAll(/[\s{}]|\\[,;!]/g, "");
    if (!formula.includes("frac37x^24-0.85x")) return "It changed a formula.";
    return /triangle/i.test(text) ? null : "It didn't describe a figure.";
  },
});
