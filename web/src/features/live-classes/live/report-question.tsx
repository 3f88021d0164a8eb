/** Reporting a question, during the class or afterward. */
import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { ReportDialog } from "../../../shared/moderation/report-dialog.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";

/** Put `dialog` outside the list, so that it stays open if the question is withdrawn in the meantime. */
export function useQuestionReport() {
  const { courseId = "" } = useParams({ strict: false });
  const [id, setId] = useState<string | null>(null);
  return {
    menuFor: (questionId: string, question: string) => (
      <Menu
        label={text("live-classes.question.options", { question })}
        actions={[
          { id: "report", label: text("live-classes.question.report"), run: () => setId(questionId) },
        ]}
      />
    ),
    dialog: id !== null && (
      <ReportDialog courseId={courseId} kind="class_question" id={id} onClose={() => setId(null)} />
    ),
  };
}
