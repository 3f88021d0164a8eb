/** What the pages of assignments show of their tests. In a course without tests, nothing is asked or loaded. */
import { useState } from "react";
import { command } from "../../client/client.ts";
import type { SubmissionReceipt } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { lazyPart } from "../../shared/lazy-part.ts";

/** Null for an assignment without tests. */
export function useTestTerms({
  courseId,
  assignmentId,
}: Readonly<Record<"courseId" | "assignmentId", string>>) {
  const enabled = useRead("courses.listFilledParts", { courseId }).data?.parts.includes("tests") === true;
  const { data } = useRead("autograders.getTestTerms", { assignmentId }, { enabled });
  return data?.isTested ? data : null;
}

/** For the page on which a student submits: what to show about their files, and what to send once they have submitted. */
export function useDraftProgram(assignmentId: string, enabled: boolean) {
  const [chosen, setChosen] = useState("");
  const { data } = useRead("autograders.getDraftProgram", { assignmentId }, { enabled });
  const path = data?.mainChoices.includes(chosen) ? chosen : "";
  return {
    shown: enabled && data ? { program: data, value: path, onChange: setChosen } : null,
    needsChoice: enabled && path === "" && (data?.mainChoices.length ?? 0) > 0,
    async sendChoice({ submissionId, attempt }: SubmissionReceipt): Promise<void> {
      // If this fails, the test results ask for the main file again.
      if (path !== "")
        await command("autograders.chooseMainFile", { submissionId, attempt, path }).catch(() => undefined);
    },
  };
}

export const DraftProgram = lazyPart(async () => (await import("./main-file.tsx")).DraftProgram);
export const MyResults = lazyPart(async () => (await import("./get-test-results.tsx")).MyResults);
export const GraderResults = lazyPart(async () => (await import("./get-test-results.tsx")).GraderResults);

export const AttemptResults = lazyPart(async () => (await import("./get-test-results.tsx")).AttemptResults);
export const BeforeRelease = lazyPart(async () => (await import("./before-release.tsx")).BeforeRelease);
