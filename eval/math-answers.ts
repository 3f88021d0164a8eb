/**
 * Measures the check of mathematical answers: `npx node eval/math-answers.ts FILE`. The file is a JSON list of
 * `{ key, equivalent, wrong }`, each with answers as students would type them.
 */
import { readFileSync } from "node:fs";
import { z } from "zod";
import { matchMath, mathKeyProblem } from "#slices/question-bank/item/math/match-math.ts";

const Cases = z.array(
  z.object({ key: z.string(), equivalent: z.array(z.string()), wrong: z.array(z.string()) }),
);
const cases = Cases.parse(JSON.parse(readFileSync(process.argv[2] ?? "", "utf8")));

const refused = cases.filter(({ key }) => mathKeyProblem({ text: key }) !== null);
console.log(
  `${refused.length} of ${cases.length} keys are refused: ${refused.map(({ key }) => key).join("  ")}`,
);
for (const kind of ["equivalent", "wrong"] as const) {
  const pairs = cases.flatMap((each) => each[kind].map((answer) => ({ key: each.key, answer })));
  const mistakes = pairs.filter(({ key, answer }) => {
    const match = matchMath([{ text: key, match: "exact", credit: 1, feedback: "" }], answer);
    return (match?.credit === 1) === (kind === "wrong");
  });
  for (const { key, answer } of mistakes) console.log(`  ${key}    ${answer}`);
  console.log(`${kind}: ${mistakes.length} of ${pairs.length} answers got the wrong verdict`);
}
