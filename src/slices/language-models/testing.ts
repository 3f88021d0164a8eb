/** For tests of features that use a scripted chat model. */
import { tablesOf } from "#engines/store/port.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { LanguageModelsTables } from "./tables.ts";
import { modelKey, saveResult } from "./trials/results.ts";
import { allTrials, type Trial } from "./trials/trial.ts";

/**
 * Records that a model has passed every trial, except the `failed` abilities. Call it before `language-models.setServer`, or the
 * real test starts. The model in the node's settings has an empty `url`.
 */
export async function passTrials(
  { store, services }: Pick<Kernel, "store" | "services">,
  model: { readonly url: string; readonly name: string },
  failed: readonly string[] = [],
): Promise<void> {
  const unable = new Set(failed);
  const trials: Pick<Trial, "ability" | "version" | "needs" | "cases">[] = allTrials(services.slices);
  // The tutor brings this trial, and other slices are tested without the tutor.
  if (!trials.some(({ ability }) => ability === "resist"))
    trials.unshift({ ability: "resist", version: 1, cases: [] });
  await store.write(async ({ database }) => {
    for (const { ability, version, needs = [], cases } of trials) {
      const isSkipped = needs.some((each) => unable.has(each));
      if (isSkipped) unable.add(ability);
      await saveResult(tablesOf<LanguageModelsTables>(database), {
        model: modelKey(model),
        ability,
        version,
        outcome: isSkipped ? "skipped" : unable.has(ability) ? "failed" : "passed",
        tried: cases.length,
        mistakes: [],
        duration_ms: 0,
      });
    }
  });
}
