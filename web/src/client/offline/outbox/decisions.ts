/** What people can do with an entry that hasn't been sent. */
import { requeued } from "../../outbox.ts";
import { type Entry, outbox, type Work } from "./outbox.ts";
import { keepUnsavedText } from "./unsaved-text.ts";

/** Refusals that only ask whether people still want to, with the entry as it is once they have said yes. */
const overrides: Readonly<Record<string, (work: Work) => Work>> = {
  answered_meanwhile: (work) =>
    "input" in work ? { ...work, input: { ...work.input, answersSeen: undefined } } : work,
  late_now: (work) => ("seen" in work ? { ...work, seen: { ...work.seen, latePercent: undefined } } : work),
  may_have_arrived: (work) => work,
};

/** Whether sending it again overrides a warning. */
export function needsOverride({ problem }: Entry): boolean {
  return problem !== null && problem.code in overrides;
}

export async function sendAgain(entry: Entry): Promise<void> {
  const work = overrides[entry.problem?.code ?? ""]?.(entry.work) ?? entry.work;
  const triedAt = entry.problem?.isRefusal ? null : entry.triedAt;
  await outbox.update(entry, { ...requeued(entry), work, triedAt });
}

/** A submission becomes a draft again. If the draft has changed elsewhere, the editor then shows both texts. */
export async function discard(entry: Entry): Promise<void> {
  const { work, text } = entry;
  if (work?.kind === "submission" && text !== undefined) keepUnsavedText(work.assignmentId, text, work.seen);
  await outbox.remove(entry);
}
