/** Checks the laws on the stories of seeds, and shortens a story that breaks one. */
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beginTerm, type Term } from "#app/releases/term/term.ts";
import { quietSlices } from "../grade-simulator/simulator.ts";
import { type LawName, laws, type Plays } from "./laws.ts";
import { type Outcome, play } from "./play.ts";
import { isGrading, linesOf, type Story, storyOf } from "./story.ts";

export const lawNames = Object.keys(laws) as LawName[];

/** Opens a school to play stories in. */
export async function openSchool() {
  const folder = await mkdtempDisposable(join(tmpdir(), "lyceum-fairness-"));
  const term = await beginTerm(folder.path, {}, quietSlices);
  await term.takeOverClock();
  return { term, [Symbol.asyncDispose]: () => term.close().finally(folder.remove) };
}

function playsOf(term: Term, story: Story): Plays {
  function once(steps: Story["steps"]) {
    let outcome: Promise<Outcome> | undefined;
    return () => (outcome ??= play(term, { ...story, steps }));
  }
  const steps = story.steps.filter((step) => !isGrading(step));
  return {
    whole: once(steps),
    withoutAct: once(steps.filter((step) => step !== story.act)),
    gradedEarly: once(story.steps),
  };
}

/** What each of these laws finds unfair in a seed's story. It leaves out the laws that the story says nothing about. */
export async function check(term: Term, seed: number, names = lawNames): Promise<Map<LawName, string[]>> {
  const story = storyOf(seed);
  const plays = playsOf(term, story);
  const findings = new Map<LawName, string[]>();
  for (const name of names) {
    const found = await laws[name](story, plays);
    if (found !== null) findings.set(name, found);
  }
  return findings;
}

/** Leaves out each step of a seed's story without which the law is still broken, and tells the rest. */
export async function shortestStory(term: Term, seed: number, name: LawName): Promise<string> {
  let story = storyOf(seed);
  const findingsIn = async (tried: Story) => (await laws[name](tried, playsOf(term, tried))) ?? [];
  for (const step of story.steps.filter((each) => each !== story.act)) {
    const shorter = { ...story, steps: story.steps.filter((each) => each !== step) };
    if ((await findingsIn(shorter)).length > 0) story = shorter;
  }
  return [`Seed ${seed} breaks the law that ${name}`, ...linesOf(story), ...(await findingsIn(story))].join(
    "\n  ",
  );
}
