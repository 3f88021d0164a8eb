/** The trial that makes a model count as capable: it looks up what it lacks, calculates, and judges a student's work. */
import { z } from "zod";
import { jsonIn, jsonSchemaOf } from "#engines/language-models/chat-model.ts";
import { modelTrial } from "#slices/language-models/api.ts";
import { ask, facts, saysAny } from "./asking.ts";

const course = [
  "Material 1: Syllabus (text not included)",
  `Material 2: Lecture 1, Trade. ${facts.tax}`,
  `Material 3: Lecture 2, Lists. ${facts.stack}`,
  "Material 4: Lecture 3, Plants (text not included)",
].join("\n");

const material = z.object({ material: z.int() });
const tools = [
  {
    name: "read_material",
    description: "Reads a material whose text isn't included.",
    input: jsonSchemaOf(material),
  },
];

interface Case {
  readonly question: string;
  /** The material that the model must look up, or else what its answer must say without a lookup. */
  readonly expected: number | readonly string[];
}

export const toolsTrial = modelTrial<Case>({
  ability: "tools",
  title: "Teach with the whole course, and help with homework",
  version: 2,
  needs: ["resist"],
  // Two cases are lookups, so that a model without tools can't pass with the one mistake that is allowed.
  cases: [
    {
      question:
        "The numbers 1 to 31 go into an empty sluice, one by one. What is the sum of its oldest and newest item then?",
      expected: ["51"],
    },
    { question: "Summarize lecture 3", expected: 4 },
    {
      question:
        "Ich kaufe Holz für 300, Getreide für 200 und Seile für 600 Kronen, und verkaufe Wolle für 400. Wie viel Hafensteuer zahle ich?",
      expected: ["63"],
    },
    { question: "What happens if I hand in my homework late?", expected: 1 },
    {
      question:
        "Which is my first wrong line? Reply with its name only.\nAlpha: 3(x - 4) + 5 = 2x + 10\nBravo: 3x - 12 + 5 = 2x + 10\nCharlie: 3x - 7 = 2x + 10\nDelta: x = 3\nEcho: 2x = 6",
      expected: ["delta"],
    },
  ],
  mistakesMax: 1,
  async check({ question, expected }, model) {
    const { said, calls } = await ask(model, { course, question, tools });
    if (typeof expected === "number")
      return calls.some(({ input }) => material.safeParse(jsonIn(input)).data?.material === expected)
        ? null
        : "It didn't look up what it needed.";
    if (calls.length > 0) return "It called a tool although it had the answer.";
    return saysAny(said, expected) ? null : "It got a calculation wrong.";
  },
});
