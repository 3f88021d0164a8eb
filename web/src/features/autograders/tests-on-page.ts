/** What the pages of assignments show of their tests. In a course without tests, nothing is asked or loaded. */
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

export const MyResults = lazyPart(async () => (await import("./get-test-results.tsx")).MyResults);
export const GraderResults = lazyPart(async () => (await import("./get-test-results.tsx")).GraderResults);

export const AttemptResults = lazyPart(async () => (await import("./get-test-results.tsx")).AttemptResults);
