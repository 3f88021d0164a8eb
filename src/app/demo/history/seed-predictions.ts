/** Trains skill mastery on the demo's history, so that a version waits in shadow, and lets most students allow research. */
import { people } from "../school.ts";
import { newStudents } from "./class.ts";
import type { DemoHistory } from "./seed-history.ts";

/** Must come after everything that adds answers. */
export async function seedPredictions({ caller }: DemoHistory): Promise<void> {
  await Promise.all(
    newStudents.map(({ email }) =>
      caller.call(email, "consent.setChoice", { purpose: "research", isGiven: true }),
    ),
  );
  await caller.call(people.rowan.email, "predictions.trainModel", { model: "skill-mastery" });
  await caller.kernel.settle();
}
