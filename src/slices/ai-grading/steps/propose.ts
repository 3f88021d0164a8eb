/** Sorts answers, tries proposals on graded ones, and proposes grades for the rest. */

import { present } from "#base/assert.ts";
import { ModelFailure } from "#engines/language-models/port.ts";
import { agreementOf } from "../grader/agreement.ts";
import { proposeByModel } from "../grader/by-model.ts";
import { gradeFirst, proposeByNeighbors } from "../grader/by-neighbors.ts";
import { groupAnswers } from "../grader/groups.ts";
import { gradesNeeded, type Proposal, withheld } from "../grader/task.ts";
import type { StoredProposal } from "../stored-values.ts";
import { gradeKey } from "../task/entries.ts";
import { currentTrial, hasPassed } from "../task/task.ts";
import {
  type Copy,
  chatFor,
  cleanCopies,
  type Outcome,
  type Run,
  StepStopped,
  spaceOf,
  type Work,
} from "./run.ts";

/** Each answer in a trial costs several calls of the chat model. */
export const triedMax = 24;
const rowsPerSave = 100;

/**
 * The result of an unusable reply. It's also used for students who don't allow the model, because a separate reason would single
 * them out in anonymous grading.
 */
const noProposal = withheld({ concerns: ["unusable_reply"], suspected: [] });

interface Proposer {
  readonly model: string | null;
  /** Never uses the answer's own grade. */
  propose(copy: Copy): Promise<Proposal>;
}

const examplesOf = ({ copies }: Work) => copies.filter(({ entry }) => entry.isExample);
const gradeOf = ({ entry }: Copy) => present(entry.grade, "examples are graded");

/** Finds the answers that say the same, and those to grade first. */
export async function sortAnswers(run: Run, work: Work): Promise<Outcome> {
  const space = await spaceOf(run, work, cleanCopies(work));
  const groups = (await groupAnswers(space)).filter((ids) => ids.length > 1);
  const first = await gradeFirst(
    space,
    examplesOf(work).map(({ id }) => id),
    3 * gradesNeeded,
  );
  await run.save({ sorting: { isDone: true, groups, first } });
  return {};
}

/** Proposes grades for answers that people have graded, and measures the agreement. */
export async function calibrate(run: Run, work: Work): Promise<Outcome> {
  const proposer = await proposerFor(run, work);
  // An example with the same words would give the grade away, so such answers aren't tried.
  const examples = [...Map.groupBy(examplesOf(work), ({ text }) => text).values()]
    .flatMap((same) => (same.length === 1 ? same : []))
    .sort((one, other) => gradeOf(one).points - gradeOf(other).points);
  const stride = proposer.model === null ? 1 : Math.ceil(examples.length / triedMax);
  const tried = examples.filter((_, at) => at % stride === 0);
  const proposals = await proposeAll(run, work, proposer, tried);
  const pairs = tried.flatMap((copy, at) => {
    const proposed = proposals[at]?.grade?.points;
    return proposed === undefined ? [] : [{ given: gradeOf(copy).points, proposed }];
  });
  const { pearson: _, ...agreement } = agreementOf(pairs);
  const { model } = proposer;
  return {
    trial: { ...agreement, runId: run.jobId, madeAt: run.now, basis: work.basis, model, tried: tried.length },
  };
}

/** Proposes grades for ungraded answers, in the very way that was tried. */
export async function proposeRest(run: Run, work: Work): Promise<Outcome> {
  const proposer = await proposerFor(run, work);
  const { model } = proposer;
  const trial = currentTrial(work);
  if (trial === null || trial.model !== model || !hasPassed(work, model))
    throw new StepStopped("not_calibrated");
  // After a canceled run, the school doesn't pay for the same proposals again. Ids grow with time.
  const isPaidFor = ({ entry: { proposal } }: Copy) =>
    model !== null && proposal?.grade && proposal.runId > trial.runId;
  await proposeAll(
    run,
    work,
    proposer,
    cleanCopies(work).filter((copy) => copy.entry.grade === null && !isPaidFor(copy)),
  );
  return {};
}

async function proposerFor(run: Run, work: Work): Promise<Proposer> {
  const examples = examplesOf(work);
  if (examples.length < gradesNeeded) throw new StepStopped("not_calibrated");
  // Leaves out the comments on the levels, because they can name the student.
  const bare = (copy: Copy) => {
    const { points, levels, details } = gradeOf(copy);
    return {
      points,
      levels: levels.map(({ criterionId, levelId }) => ({ criterionId, levelId })),
      ...(work.grading.deductions && details && { details }),
    };
  };
  if (!run.input.usesChatModel) {
    const space = await spaceOf(run, work, cleanCopies(work));
    const all = await proposeByNeighbors(space, new Map(examples.map((copy) => [copy.id, bare(copy)])));
    return { model: null, propose: async ({ id }) => all.get(id) ?? noProposal };
  }
  const model = await chatFor(run, work);
  async function propose(answer: Copy): Promise<Proposal> {
    const copies = await model.allowed([answer, ...examples.filter((example) => example !== answer)]);
    if (copies[0] !== answer) return noProposal;
    const shown = copies.slice(1).map((copy) => ({ id: copy.id, text: copy.text, grade: bare(copy) }));
    const chatWith = (ids: readonly string[]) => model.chatAbout(copies.filter(({ id }) => ids.includes(id)));
    try {
      return await proposeByModel({ ...model, chatWith }, { task: work.grading, answer, examples: shown });
    } catch (error) {
      // If someone withdrew their consent between two requests, the job goes on without their work.
      const isRefused = error instanceof ModelFailure && error.kind === "not_allowed";
      if (isRefused && (await model.allowed(copies)).length < copies.length) return propose(answer);
      throw error;
    }
  }
  return { model: model.chat.name, propose };
}

/** Saves as it goes, so that another node can continue. */
async function proposeAll(
  run: Run,
  work: Work,
  { model, propose }: Proposer,
  copies: readonly Copy[],
): Promise<StoredProposal[]> {
  const examples = new Map(
    examplesOf(work).map((copy) => [copy.id, { answerId: copy.entry.id, gradeKey: gradeKey(gradeOf(copy)) }]),
  );
  const all: StoredProposal[] = [];
  const unsaved = [];
  for (const copy of copies) {
    run.progress(all.length / copies.length, `${all.length} of ${copies.length} answers`);
    if (copy.entry.proposal?.runId === run.jobId) {
      all.push(copy.entry.proposal);
      continue;
    }
    const { grade, runs, concerns, criteria, neighbors: nearest } = await propose(copy);
    const neighbors = nearest.flatMap(({ id }) => examples.get(id) ?? []);
    const proposal = { runId: run.jobId, basis: work.basis, model, grade, runs, concerns, neighbors };
    all.push(proposal);
    unsaved.push({ id: copy.id, proposal, reasons: criteria });
    if (model !== null || unsaved.length === rowsPerSave) await run.save({ proposals: unsaved.splice(0) });
  }
  if (unsaved.length > 0) await run.save({ proposals: unsaved });
  return all;
}
