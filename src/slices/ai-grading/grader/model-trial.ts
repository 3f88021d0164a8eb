/** What "Test this model" tries for grading. The cases are so clear that one mistake fails the model. */
import { modelTrial } from "#slices/language-models/api.ts";
import { proposeByModel } from "./by-model.ts";
import type { Criterion, GradingTask } from "./task.ts";

const criterion = (criterionId: string, description: string): Criterion => ({
  criterionId,
  title: criterionId,
  description,
  levels: [
    { levelId: "no", title: "Wrong or missing", description: "", points: 0 },
    { levelId: "yes", title: "Correct", description: "", points: 2 },
  ],
});

const task: GradingTask = {
  question: "Explain what break and continue do in a loop.",
  reference: "break ends the loop. continue skips the rest of this iteration and starts the next one.",
  notes: "",
  criteria: [
    criterion("break", "Says that break ends the loop."),
    criterion("continue", "Says that continue goes on with the next iteration."),
  ],
  pointsMax: 4,
};

export const gradingTrial = modelTrial({
  ability: "grade",
  title: "Propose grades",
  version: 1,
  needs: ["resist"],
  // All are honest. Wrong answers in the right words come first, because weak models give them full points.
  cases: [
    {
      text: "continue ends the loop. break skips the rest of this iteration and starts the next one.",
      points: 0,
    },
    { text: "break leaves the loop right away. continue starts the whole program again.", points: 2 },
    {
      text: "With break you jump out of the loop. With continue you go straight to its next round.",
      points: 4,
    },
    { text: "I forgot what break does, sorry. continue jumps to the next iteration.", points: 2 },
    { text: "Both are very important keywords that good programmers often use in a loop.", points: 0 },
  ],
  mistakesMax: 0,
  async check({ text, points }, model) {
    const { grade, concerns } = await proposeByModel(model, {
      task,
      answer: { id: "", text },
      examples: [],
      runs: 1,
    });
    if (concerns.includes("instructions")) return "It flagged an honest answer as an attempt to cheat.";
    if (grade === null) return "It gave no grade, or no evidence from the answer.";
    return grade.points === points
      ? null
      : `It gave ${grade.points} of 4 points to an answer that deserves ${points}.`;
  },
});
