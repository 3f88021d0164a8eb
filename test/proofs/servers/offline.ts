/**
 * The installed app on a phone without a network, and what can go wrong there. Needs a full Chromium, because the one
 * for the tests can't install apps. `SCREENSHOTS=FOLDER` keeps a picture of each step, and `PART=journey` or
 * `PART=bad-input` runs one half.
 */
import { findPrograms } from "#app/fleet/local/programs.ts";
import { builtWeb } from "#app/web-build.ts";
import type { ProofOptions } from "../run.ts";
import { proveBadInput } from "./offline/bad-input.ts";
import { proveJourney } from "./offline/journey.ts";

export const hasSample = false;

export async function prove({ print }: ProofOptions): Promise<void> {
  const { chromium } = findPrograms(["chromium"]);
  const build = await builtWeb(print);
  if (process.env.PART !== "bad-input") await proveJourney(chromium, print);
  if (process.env.PART !== "journey") await proveBadInput(chromium, build, print);
}
