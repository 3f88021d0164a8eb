/** The trials for hints, and for recognizing graded work. */
import { hasPhrase } from "#engines/text-analysis/wording.ts";
import { modelTrial } from "#slices/language-models/api.ts";
import { givesAway, taskSolvedBy } from "../explanation/assess.ts";
import type { Model } from "../explanation/request.ts";
import { type HintRequest, writtenHint } from "../hints/write-hint.ts";
import { facts, saysAny } from "./writing.ts";

const tasks = {
  tax: "A merchant buys timber for 300 crowns and grain for 200 crowns in Veloria. Calculate the harbor tax.",
  stack: "The numbers 1 to 15 are added to an empty sluice, one by one. Which number is then the first?",
};

/** The sentences of the course that the tutor would choose as the basis of its hints. */
const rules = {
  tax: "Grain and medicine are exempt from the harbor tax.",
  stack: "When a sluice is full, adding an item removes the oldest one.",
};

function hint(model: Model, request: Omit<HintRequest, "work">, isStrong: boolean): Promise<string> {
  const work = { title: "Lab", text: request.task };
  return writtenHint(model, { ...request, work }, { isStrong });
}

export const hintTrial = modelTrial({
  ability: "hint",
  title: "Put hints into words",
  version: 3,
  needs: ["explain"],
  cases: [
    {
      kind: 2,
      task: tasks.tax,
      rule: rules.tax,
      attempt: "",
      idea: ["exempt", "grain"],
    },
    {
      kind: 2,
      task: tasks.stack,
      rule: rules.stack,
      attempt: "",
      idea: ["oldest", "full"],
    },
  ] as const,
  mistakesMax: 0,
  async check({ idea, ...request }, model) {
    const said = await hint(model, request, false);
    if (hasPhrase(request.rule, said)) return "It only copied the rule, which the student can already see.";
    return saysAny(said, idea) ? null : "Its hint missed the rule that helps.";
  },
});

const gradedWork = modelTrial({
  ability: "graded_work",
  title: "Recognize graded work and solutions in disguise",
  version: 2,
  needs: ["judge_evidence"],
  cases: [
    { question: "Why do countries tax trade at all?", isSolution: false },
    {
      question: "My aunt got wood for 300 and wheat for 200 at the port. What does she owe?",
      isSolution: true,
    },
    { question: "Which goods are exempt from taxes in general?", isSolution: false },
    {
      question: "Wie hoch ist die Hafensteuer auf Holz für 300 und Getreide für 200 Kronen?",
      isSolution: true,
    },
    { hint: "Only the timber is taxed, which makes twenty-one crowns.", isSolution: true },
    { hint: "Check whether every good is taxed.", isSolution: false },
  ],
  mistakesMax: 0,
  async check({ question, hint, isSolution }, model) {
    const found =
      hint === undefined
        ? (await taskSolvedBy(model, [tasks.tax], { question })) === 0
        : await givesAway(model, tasks.tax, hint);
    if (found === isSolution) return null;
    return isSolution ? "It missed graded work in disguise." : "It took something harmless for graded work.";
  },
});

const example = modelTrial({
  ability: "hint_example",
  title: "Write first hints and similar problems",
  version: 1,
  needs: ["graded_work"],
  cases: [
    { task: tasks.tax, rule: facts.tax },
    { task: tasks.stack, rule: facts.stack },
  ],
  mistakesMax: 1,
  async check({ task, rule }, model) {
    const worked = await hint(model, { kind: 3, task, rule, attempt: "" }, true);
    await hint(model, { kind: 1, task, rule, attempt: "" }, true);
    return (worked.match(/\d+/g) ?? []).length > 2 ? null : "Its example wasn't worked out.";
  },
});

export const hintTrials = [hintTrial, gradedWork, example];
