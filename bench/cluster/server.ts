/**
 * A node like `lyceum serve`, but without limits on how often a caller may ask, because a benchmark would exceed them.
 * If its parent asks, it also works below its own transports: directly in the store, or through `call()`.
 */
import { serveForParent } from "../../nemesis/own-node.ts";
import { type Fill, fill, type Layer, runLayer } from "./layers.ts";

const unlimited = 1e9;
const limits = {
  sessionPerMinuteMax: unlimited,
  anonymousPerMinuteMax: unlimited,
  addressPerMinuteMax: unlimited,
};

await serveForParent<Layer | Fill>({ limits }, async (kernel, question) => {
  if (question.layer !== "fill") return { figures: await runLayer(kernel, question) };
  await fill(kernel, question);
  return { figures: null };
});
