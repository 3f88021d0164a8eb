/** Asks before any command changes released grades. The frame shows the question, so no page needs code for it. */

import { CallError, type command } from "./client.ts";
import type { GradeChanges } from "./contract.ts";
import { gradeCommands } from "./grade-commands.ts";
import { Listeners } from "./listeners.ts";

export interface GradeQuestion {
  readonly changes: GradeChanges;
  readonly answer: (isAccepted: boolean) => void;
}

const listeners = new Listeners();
/** A page can send several commands at once. They are asked about in turn. */
const questions: GradeQuestion[] = [];

export const onGradeQuestion = listeners.subscribe;
export const gradeQuestion = (): GradeQuestion | undefined => questions[0];

function ask(changes: GradeChanges): Promise<boolean> {
  return new Promise((resolve) => {
    const question = {
      changes,
      answer(isAccepted: boolean) {
        if (questions[0] === question) questions.shift();
        listeners.notify();
        resolve(isAccepted);
      },
    };
    questions.push(question);
    listeners.notify();
  });
}

/** Sends a command again once people have accepted its changes. If they don't, it fails with the server's refusal. */
export function askingAboutGrades(send: typeof command): typeof command {
  return async (name, input, key, signal) => {
    if (!gradeCommands.has(name)) return send(name, input, key, signal);
    for (let seenGradeChanges = "none", usedKey = key; ;) {
      try {
        return await send(name, Object.assign({ seenGradeChanges }, input), usedKey, signal);
      } catch (error) {
        const changes = error instanceof CallError ? error.gradeChanges : undefined;
        if (changes === undefined || !(await ask(changes))) throw error;
        seenGradeChanges = changes.digest;
        // The new idempotency key is derived from the old one and the changes, so a retry after a lost answer doesn't run the
        // command twice.
        usedKey = key && `${usedKey}:${changes.digest.slice(0, 8)}`;
      }
    }
  };
}
