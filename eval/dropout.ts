/** Measures who-needs-help: trains the product's model on earlier terms, and tests it on the last one. */
import { dayMs } from "#base/time-units.ts";
import { auc, calibration } from "#slices/predictions/api.ts";
import { forecast } from "#slices/progress/help/assessment.ts";
import { featureNames, featuresAsOf, isEnrolledAt } from "#slices/progress/help/features.ts";
import {
  examplesOnDay,
  type HelpParameters,
  predict,
  shippedParameters,
  train,
  trainingDays,
} from "#slices/progress/help/model.ts";
import { mean, type Report, table } from "./figures.ts";
import { BadInput } from "./inputs.ts";
import { type OuladClass, readOulad } from "./oulad.ts";

export async function evaluateDropout(folder: string): Promise<Report> {
  const classes = await readOulad(folder);
  const lastTerm = classes.reduce((last, { term }) => (term > last ? term : last), "");
  const { earlier = [], last = [] } = Object.groupBy(classes, ({ term }) =>
    term === lastTerm ? "last" : "earlier",
  );
  if (earlier.length === 0)
    throw new BadInput(`${folder} has only one term, so there is nothing to train on.`);
  const parameters = await train(
    earlier.flatMap((each) => trainingDays.flatMap((day) => examplesOnDay(each, day))),
  );
  const days = trainingDays.map((day) => ({ day: String(day), ...figuresOn(day, last, parameters) }));
  const groups = Object.entries(days[0]?.recallByGroup ?? {}).flatMap(([attribute, values]) =>
    Object.keys(values).map((value) => ({ attribute, value })),
  );
  const weights = featureNames.map((name, at) => `${name} ${parameters.weights[at]?.toFixed(2)}`);
  return {
    json: Object.fromEntries(days.map(({ day, ...figures }) => [day, figures])),
    text: [
      `Who needs help in ${lastTerm}, among the students who are still enrolled`,
      table(
        days.map(({ day, students, auc, shippedAuc, calibration, recall, bands }) => ({
          day,
          students: String(students),
          AUC: auc,
          "AUC as shipped": shippedAuc,
          calibration,
          recall,
          "in the high band": bands.high.share,
          "of them unsuccessful": bands.high.unsuccessful,
          "in the medium band": bands.medium.share,
          "of those unsuccessful": bands.medium.unsuccessful,
        })),
      ),
      "Recall by group: of students who later failed or left, the share in the high or medium band",
      table(
        groups.map(({ attribute, value }) => ({
          group: `${attribute}: ${value}`,
          ...Object.fromEntries(
            days.map(({ day, recallByGroup }) => [`day ${day}`, recallByGroup[attribute]?.[value] ?? null]),
          ),
        })),
      ),
      `Weights: ${weights.join(", ")}, intercept ${parameters.intercept.toFixed(2)}`,
    ].join("\n\n"),
  };
}

/** Students without a forecast count too, as if they were like their class in everything. */
function forecastsOn(day: number, tested: OuladClass, parameters: HelpParameters) {
  const at = tested.startedAt + day * dayMs;
  const known = featuresAsOf(tested, at);
  return tested.students
    .filter((student) => isEnrolledAt(student, at))
    .map(({ personId }) => {
      const own = known.get(personId);
      const input = { key: tested.code, features: featureNames.map((name) => own?.features[name] ?? 0) };
      return {
        probability: predict(parameters, input),
        shipped: predict(shippedParameters, input),
        band: forecast(parameters, own).band,
        outcome: tested.unsuccessful.has(personId) ? 1 : 0,
        attributes: tested.attributes.get(personId) ?? {},
      };
    });
}

function figuresOn(day: number, classes: readonly OuladClass[], parameters: HelpParameters) {
  const all = classes.flatMap((each) => forecastsOn(day, each, parameters));
  const outcomes = all.map(({ outcome }) => outcome);
  const probabilities = all.map(({ probability }) => probability);
  const unsuccessful = all.filter(({ outcome }) => outcome === 1);
  const recallOf = (some: typeof all) => mean(some.map(({ band }) => band === "high" || band === "medium"));
  const inBand = (name: string) => ({
    share: mean(all.map(({ band }) => band === name)),
    unsuccessful: mean(all.filter(({ band }) => band === name).map(({ outcome }) => outcome)),
  });
  const recallByGroup: Record<string, Record<string, number | null>> = {};
  for (const attribute of new Set(all.flatMap(({ attributes }) => Object.keys(attributes)))) {
    const groups = Map.groupBy(unsuccessful, ({ attributes }) => attributes[attribute] ?? "unknown");
    recallByGroup[attribute] = Object.fromEntries(
      [...groups.keys()].sort().map((value) => [value, recallOf(groups.get(value) ?? [])]),
    );
  }
  return {
    students: all.length,
    auc: auc(probabilities, outcomes),
    shippedAuc: auc(
      all.map(({ shipped }) => shipped),
      outcomes,
    ),
    calibration: calibration(probabilities, outcomes).error,
    recall: recallOf(unsuccessful),
    recallByGroup,
    bands: { high: inBand("high"), medium: inBand("medium"), low: inBand("low") },
  };
}
