/** For work that students write somewhere else, such as in a discussion, and that is graded as an assignment. */
import { z } from "zod";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { isLate } from "../deadlines/dates.ts";
import { handsInAssignment } from "../policy.ts";
import { submissionOf } from "../submissions/owners.ts";
import type { Sign } from "../submissions/receipt.ts";
import { textAnswerLengthMax } from "../submissions/submission-schema.ts";
import { handInRefusals, loadSubmissionContext, takeAttempt } from "../submissions/submitting.ts";
import type { AssignmentsTables } from "../tables.ts";
import { insertAssignment } from "./create-assignment.ts";
import { newSettingsFields } from "./settings-schema.ts";

/** A command of another slice. */
type Command = Omit<Step<never>, "tx"> & { readonly tx: Database; readonly actor: Actor };

/** The same, with the result of `signerOf` from its `prepare`. */
export type TextSubmitting = Command & { readonly facts: { readonly sign: Sign } };

/** What `submitText` can refuse with. */
export const textRefusals = { not_open: handInRefusals.not_open } as const;

const Settings = z.object(newSettingsFields);

/** Publishes an assignment that accepts only text, and returns its id. The caller's policy has allowed it. */
export async function createTextAssignment(
  command: Command,
  given: Pick<z.output<typeof Settings>, "title" | "instructions" | "pointsMax" | "dueAt"> & {
    readonly courseId: string;
  },
): Promise<string> {
  const settings = Settings.parse({ ...given, acceptsText: true, filesMax: 0 });
  const step = { ...command, tx: tablesOf<AssignmentsTables>(command.tx) };
  return (await insertAssignment(step, { ...settings, courseId: given.courseId, published: true })).id;
}

/**
 * Submits `text` as the actor's next attempt, if the assignment accepts one. Otherwise nothing happens. The student
 * didn't ask for this, so it never makes earlier work late, replaces a group's work, or reveals anonymous work.
 * Refuses before the assignment opens, because the student would later be missing work that they have done.
 */
export async function submitText(command: TextSubmitting, assignmentId: string, text: string): Promise<void> {
  const { actor, now } = command;
  const tx = tablesOf<AssignmentsTables>(command.tx);
  const decision = await handsInAssignment.decide({ actor, now, database: tx, input: { assignmentId } });
  if (!decision.allowed || actor.kind !== "person") return;
  const { row } = decision.found;
  if (row.accepts_text === 0 || row.group_set_id !== null || row.anonymous === 1) return;
  const submitter = await loadSubmissionContext(tx, row, actor.personId);
  if (isLate(submitter.dates.dueAt, now) && (await submissionOf(tx, row.id, submitter.owner))) return;
  const work = { files: [], text: text.slice(0, textAnswerLengthMax).toWellFormed() };
  try {
    await takeAttempt({ ...command, tx }, submitter, actor.personId, work, command.facts.sign);
  } catch (error) {
    // These come before anything is written.
    if (!(error instanceof Refusal && error.code in handInRefusals) || error.code in textRefusals)
      throw error;
  }
}
