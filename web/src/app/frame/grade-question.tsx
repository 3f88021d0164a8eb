/** Asks people to confirm changes to released grades (see `client/grade-changes.ts`), over whatever page or dialog sent the command. */
import { useSyncExternalStore } from "react";
import { gradeQuestion, onGradeQuestion } from "../../client/grade-changes.ts";
import { lazyPart } from "../../shared/lazy-part.ts";

const GradeChangesDialog = lazyPart(
  async () => (await import("../../shared/grading/grade-changes-dialog.tsx")).GradeChangesDialog,
);

export function GradeQuestion() {
  const question = useSyncExternalStore(onGradeQuestion, gradeQuestion);
  return question && <GradeChangesDialog key={question.changes.digest} {...question} />;
}
