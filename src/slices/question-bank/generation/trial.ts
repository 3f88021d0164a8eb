/** What "Test this model" tries for questions: whether a model writes some that pass our checks. */
import { modelTrial } from "#slices/language-models/api.ts";
import { askAbout } from "./writing/by-model.ts";
import type { Flaw } from "./writing/checks.ts";

const problems: Readonly<Record<Flaw, string>> = {
  unreadable: "It didn't write a question with answers.",
  unsupported: "Its question wasn't about the text.",
  disputed: "Its question didn't have exactly one correct answer.",
  guessable: "Its correct answer could be guessed.",
  repeated: "It repeated a question.",
};

/** The checks drop bad questions, so a model only has to get some through. */
export const questionsTrial = modelTrial({
  ability: "questions",
  title: "Write quiz questions",
  version: 3,
  needs: ["explain"],
  cases: [
    "When the price of a good rises, people buy less of it, because they switch to cheaper alternatives.",
    "A local variable only exists while its function runs. It cannot be used outside the function.",
    "Plants need light for photosynthesis, so a plant that is kept in the dark stops making sugar.",
    "Sound needs a medium such as air or water to travel through, so it cannot cross a vacuum.",
    "When a magnet is cut in half, each half has its own north pole and south pole.",
  ],
  mistakesMax: 3,
  async check(text, { chat, signal }) {
    const passage = { sourceId: "", title: "", place: "", heading: "", text, markdown: text };
    const question = await askAbout(
      chat,
      { passage, text, quotes: [text], givesReason: text.includes(", so ") },
      { signal, temperature: 0 },
    );
    return typeof question === "string" ? problems[question] : null;
  },
});
