/** Providers' lists don't say which models see, so one small picture decides. */
import { hasAbility } from "../servers/checks.ts";
import { seesPictures } from "./results.ts";
import { modelTrial } from "./trial.ts";

export const seeTrial = modelTrial({
  ability: seesPictures,
  title: "See pictures",
  version: 1,
  cases: ["images"] as const,
  mistakesMax: 0,
  check: async (ability, { chat, signal }) =>
    chat.seesImages && (await hasAbility(chat, ability, signal)) ? null : "It can't see pictures.",
});
