/** Declares knowledge tracing to the model registry, which trains, tests and switches it. */
import { translatable } from "#shared/languages.ts";
import { liveCourseIds } from "#slices/courses/api.ts";
import type { TrainableModel } from "#slices/predictions/api.ts";
import { classAnswers, countClassAnswers } from "../mastery/class-answers.ts";
import { isRight } from "./counters.ts";
import { countAnswers, difficultiesOf } from "./difficulty.ts";
import { features } from "./features.ts";
import { withFeatures } from "./learner.ts";
import { chanceOf, shippedWeights, trainWeights, Weights } from "./weights.ts";

export const tracingModel: TrainableModel<Weights> = {
  name: "skill-mastery",
  title: translatable("Skill mastery"),
  description:
    "Forecasts whether a student's next answer will be right, for their skill map and the class dashboard.",
  exampleNoun: translatable("answers"),
  format: 1,
  featureNames: features.map(({ name }) => name),
  parametersSchema: Weights,
  shipped: shippedWeights,
  examplesMin: 1_000,
  holdOut: "students",
  /** A student's features come from their earlier answers. Difficulties come from their classmates' up to `asOf`. */
  async *examples(source) {
    for (const courseId of await source.read(liveCourseIds)) {
      const counts = await countClassAnswers(source, courseId);
      for await (const { studentId: personId, answers } of classAnswers(source, courseId)) {
        const difficulties = difficultiesOf(counts, countAnswers(new Map(), answers));
        yield Array.from(withFeatures(difficulties, answers), ({ answer, features: values }) => ({
          personId,
          courseId,
          at: answer.at,
          key: answer.skillId,
          features: values,
          outcome: isRight(answer.credit) ? 1 : 0,
        }));
      }
    }
  },
  train: trainWeights,
  predict: chanceOf,
};
