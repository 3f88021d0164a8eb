/**
 * Measures the grading of typed answers: `node eval/math-answers.ts FILE`. The file is a JSON list of `Case`, typed
 * without knowing the grammar. The answers in docs/results.md are model-written. Mathematics is graded as in a quiz,
 * and a quantity as in Study.
 */
import { readFileSync } from "node:fs";
import { z } from "zod";
import { matchResult } from "#slices/question-bank/item/match-result.ts";
import { mathKeyProblems } from "#slices/question-bank/item/math/explain.ts";
import { matchMath } from "#slices/question-bank/item/math/match-math.ts";

const Case = z.object({
  language: z.string(),
  text: z.string(),
  kind: z.enum(["math", "quantity"]),
  key: z.string(),
  right: z.array(z.string()),
  wrong: z.array(z.string()),
});
const cases = z.array(Case).parse(JSON.parse(readFileSync(process.argv[2] ?? "", "utf8")));

const counts = { right: { points: 0, person: 0, zero: 0 }, wrong: { points: 0, person: 0, zero: 0 } };
for (const { language, text, kind, key, ...answers } of cases) {
  const question = { text, answers: [{ text: key, credit: 1, feedback: "" }] };
  const [problem] = kind === "math" ? mathKeyProblems(question) : [];
  if (problem) console.log(`The key ${key} is refused: ${problem}`);
  for (const truth of ["right", "wrong"] as const)
    for (const typed of answers[truth]) {
      const { credit, reading, feedback } =
        kind === "math"
          ? matchMath(question, typed, { language })
          : matchResult({ key, text }, typed, language);
      const outcome = credit === null ? "person" : credit > 0 ? "points" : "zero";
      counts[truth][outcome]++;
      if (outcome !== (truth === "right" ? "points" : "zero"))
        console.log([truth, outcome, language, key, typed, reading || feedback].join("   "));
    }
}
console.table(counts);
