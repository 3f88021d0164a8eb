/** The life of a submission, step by step. Readable cases: `testdata/submission-lifecycle.txt`. */
import { join } from "node:path";
import { test } from "node:test";
import { present } from "#base/assert.ts";
import { type Command, runTranscript } from "#base/data-driven.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Withdrawal } from "../assignment/settings-schema.ts";
import { isLate } from "../deadlines/dates.ts";
import { type SubmissionState, submit, withdraw } from "./submission.ts";

test("the life of a submission", () => {
  let state: SubmissionState | null = null;
  const step = (command: Command): SubmissionState => {
    switch (command.verb) {
      case "start": {
        const attempt = Number(command.arg("attempts"));
        return { attempt, withdrawn: false, version: attempt, grade: null };
      }
      case "submit":
        return submit(state, {
          used: Number(command.optional("used") ?? 0),
          attemptsMax: command.optional("of") === null ? null : Number(command.arg("of")),
          mayFollowGrade: command.optional("follows") === "yes",
        });
      case "withdraw":
        return withdraw(present(state, "there is work to take back"), {
          rule: command.arg("rule") as Withdrawal,
          isPastDue: command.optional("past") === "yes",
          isReplaceable: command.optional("replaceable") !== "no",
        });
      case "grade":
      case "apply":
      case "release": {
        const work = present(state, "there is work to grade");
        const isRelease = command.verb === "release";
        const grade = {
          attempt: isRelease ? (work.grade?.attempt ?? 0) : work.attempt,
          releasedAt: isRelease ? Number(command.arg("at")) : (work.grade?.releasedAt ?? null),
          isFromTests: isRelease ? work.grade?.isFromTests === true : command.verb === "apply",
        };
        return { ...work, grade };
      }
      default:
        throw new Error(`there is no step ${command.verb}`);
    }
  };
  runTranscript(join(import.meta.dirname, "../testdata/submission-lifecycle.txt"), (command) => {
    if (command.verb === "late") {
      const due = command.optional("due");
      return isLate(due === null ? null : Number(due), Number(command.arg("at"))) ? "late" : "in time";
    }
    try {
      state = step(command);
      return show(state);
    } catch (error) {
      if (error instanceof Refusal) return `refused ${error.code}: ${error.message}`;
      throw error;
    }
  });
});

function show({ attempt: number, version, withdrawn, grade }: SubmissionState): string {
  const attempt = withdrawn ? `${number} taken back` : number;
  if (grade === null) return `attempt ${attempt}, version ${version}, no grade`;
  const known = grade.releasedAt === null ? "private" : `released at ${grade.releasedAt}`;
  return `attempt ${attempt}, version ${version}, a grade for attempt ${grade.attempt}, ${known}`;
}
