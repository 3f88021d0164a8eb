/** The dialog that returns graded papers. It says who will get theirs, and what is left. */
import { runCommand, useRead } from "../../../client/data.ts";
import type { ReleaseProps } from "../../../shared/feature.ts";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { Exam } from "../exam-page.tsx";
import "../messages.ts";

interface ReturnPapersProps {
  readonly examId: string;
  readonly progress: NonNullable<Exam["progress"]>;
  readonly onClose: () => void;
}

export function ReturnPapersDialog({ examId, progress, onClose }: ReturnPapersProps) {
  const left = progress.papers - progress.returned - progress.toReturn;
  async function confirm(key: string) {
    let step = await runCommand("paper-exams.returnPapers", { examId }, key);
    while (step.left > 0) step = await runCommand("paper-exams.returnPapers", { examId });
    toast(text("paper.returned"));
  }
  return (
    <ConfirmDialog
      title={text("paper.returnTitle")}
      isOpen
      isLive
      onClose={onClose}
      confirmLabel={text("paper.return")}
      cancelLabel={text("cancel")}
      onConfirm={confirm}
    >
      <p>{text("paper.returnText", { count: progress.toReturn })}</p>
      {left > 0 && <p>{text("paper.returnLeft", { count: left })}</p>}
      {progress.unplacedPages > 0 && (
        <Notice tone="warm">{text("paper.returnUnplaced", { count: progress.unplacedPages })}</Notice>
      )}
    </ConfirmDialog>
  );
}

/** For the gradebook, which only knows the exam's id. */
export function ReleasePapers({ activityId: examId, fallback, onClose }: ReleaseProps) {
  const { data, error } = useRead("paper-exams.getPaperExam", { examId });
  if (data === undefined) return <ErrorNotice error={error} />;
  if (!data.progress?.toReturn) return fallback;
  return <ReturnPapersDialog examId={examId} progress={data.progress} onClose={onClose} />;
}
