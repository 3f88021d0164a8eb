/** Notices when a server puts another model behind the same name. Its vectors can't be compared with the old ones. */
import type { Clock } from "#base/clock.ts";
import type { Outcome, RunningModel } from "./model-process.ts";
import { cosine } from "./port.ts";

/** A fixed text whose vector identifies the model, because a different model gives it a different vector. */
export const probeText = "Is this still the same model?";
export const probeEveryMs = 30_000;
const sameModelCosineMin = 0.98;
const changed: Outcome = {
  problem: "The embedding server has switched to another model. Lyceum will index the courses again.",
  isCrash: false,
};

/** Whether two vectors for `probeText` come from the same model. */
export function isSameModel(probe: Float32Array, earlier: Float32Array): boolean {
  return probe.length === earlier.length && cosine(probe, earlier) >= sameModelCosineMin;
}

/** Returns a wrapper for every connection to one server. When the model has changed, one call ends with a problem. */
export function watchForChange(clock: Clock): (connection: RunningModel) => RunningModel {
  let last: { readonly probe: Float32Array; readonly at: number } | null = null;

  function forget(): Outcome {
    last = null;
    return changed;
  }

  return (connection) => ({
    ...connection,
    async call(call) {
      if ("words" in call) return connection.call(call);
      if (last === null || clock.monotonic() - last.at >= probeEveryMs) {
        const probed = await connection.call({ text: probeText });
        if (!("vector" in probed)) return probed;
        if (last !== null && !isSameModel(probed.vector, last.probe)) return forget();
        last = { probe: probed.vector, at: clock.monotonic() };
      }
      const outcome = await connection.call(call);
      return "vector" in outcome && outcome.vector.length !== last?.probe.length ? forget() : outcome;
    },
  });
}
