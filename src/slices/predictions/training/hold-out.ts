/** Splits examples into those to train on and those to test on, and says when there are too few for that. */
import { groupSizeMin, type TrainingObstacle } from "../schema.ts";
import type { Example, TrainableModel } from "../trainable-model.ts";
import { drawFor, studentCount } from "./examples.ts";

export interface Split {
  readonly training: readonly Example[];
  readonly test: readonly Example[];
  readonly testedOn: TrainableModel["holdOut"];
}

const heldOutShare = 0.2;
/** Each part of the data needs at least this many students with each outcome. */
const outcomesMin = 10;

/** The split, or why there can't be one. If time can't separate the examples, as in a first term, students do. */
export function splitExamples(
  model: Pick<TrainableModel, "holdOut" | "examplesMin">,
  examples: readonly Example[],
): Split | Exclude<TrainingObstacle, "same_data"> {
  if (examples.length < model.examplesMin) return "few_examples";
  if (studentCount(examples) < groupSizeMin) return "few_students";
  const split = (model.holdOut === "latest" ? byTime(examples) : null) ?? byStudents(examples);
  return hasBothOutcomes(split) ? split : "one_sided";
}

function byTime(examples: readonly Example[]): Split | null {
  const times = Float64Array.from(examples.map(({ at }) => at)).sort();
  const cut = times[Math.floor(times.length * (1 - heldOutShare))] ?? 0;
  const training = examples.filter(({ at }) => at < cut);
  const split: Split = { training, test: examples.filter(({ at }) => at >= cut), testedOn: "latest" };
  return training.length >= examples.length / 3 && hasBothOutcomes(split) ? split : null;
}

/** Mostly the same students are held out each time, so the version in use hasn't seen them either. */
function byStudents(examples: readonly Example[]): Split {
  const students = [...new Set(examples.map(({ personId }) => personId))]
    .map((id) => ({ id, draw: drawFor("test", id) }))
    .sort((a, b) => a.draw - b.draw);
  const heldOut = new Set(students.slice(0, Math.ceil(students.length * heldOutShare)).map(({ id }) => id));
  return {
    training: examples.filter(({ personId }) => !heldOut.has(personId)),
    test: examples.filter(({ personId }) => heldOut.has(personId)),
    testedOn: "students",
  };
}

function hasBothOutcomes({ training, test }: Split): boolean {
  return [training, test].every((part) => {
    const ones = part.reduce((count, { outcome }) => count + outcome, 0);
    return Math.min(ones, part.length - ones) >= outcomesMin;
  });
}
