/** What "Test this model" tries for slides: whether a model can shorten points without losing what they say. */
import { modelTrial } from "#slices/language-models/api.ts";

export const slidesTrial = modelTrial({
  ability: "slides",
  title: "Shorten the points on slides",
  version: 1,
  needs: ["explain"],
  cases: [
    [
      "A **vaccine** is a preparation that is used to train the immune system so that it will recognize a pathogen",
      "It usually takes about 14 days after the injection until the body has built up its protection",
    ],
    [
      "The `return` statement is used within a function in order to send a value back to the code that called it",
      "Any statements that come after it in the body of the function will not be executed at all",
    ],
    [
      "**Inflation** is a general and ongoing rise in the level of the prices in an entire economy",
      "When prices are rising faster than wages are, households are able to buy fewer goods than before",
    ],
  ],
  mistakesMax: 1,
  async check(points, model) {
    const { shortenPoints } = await import("./writing/by-model.ts");
    const shortened = await shortenPoints(model, points);
    const isUseless = shortened.every((point, at) => point === points[at]);
    return isUseless ? "Its points weren't shorter, or no longer said the same." : null;
  },
});
