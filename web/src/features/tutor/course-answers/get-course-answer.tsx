/** One course answer. Citations and search results open this page. */
import { useNavigate, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { dateTimeText } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { AnswerDialog } from "./answer-dialog.tsx";
import "../teaching-messages.ts";
import "../teaching.css";

export function CourseAnswerPage() {
  const course = useCourse();
  const navigate = useNavigate();
  const { courseAnswerId = "" } = useParams({ strict: false });
  const answer = useRead("tutor.getCourseAnswer", { courseAnswerId });
  const removal = useCommand("tutor.removeCourseAnswer");
  const [dialog, setDialog] = useState<"edit" | "remove" | null>(null);
  async function remove(key: string) {
    await removal.run({ courseAnswerId }, key);
    toast(text("courseAnswers.removed"));
    await navigate({ to: "/courses/$courseId/tutor/answers", params: { courseId: course.courseId } });
  }
  return (
    <div className="stack">
      <Loaded of={answer}>
        {(found) => (
          <article className="card stack" aria-labelledby="question">
            <header>
              <h2 id="question">{found.question}</h2>
              <p className="faint">
                {text("courseAnswers.byline", { date: dateTimeText(found.updatedAt, true) })}
              </p>
            </header>
            <Markdown source={found.answer} />
            {course.mayTeach && isOpen(course) && (
              <div className="row">
                <Button onPress={() => setDialog("edit")}>{text("edit")}</Button>
                <Button look="quiet" onPress={() => setDialog("remove")}>
                  {text("remove")}
                </Button>
              </div>
            )}
            {dialog === "edit" && (
              <AnswerDialog start={found} saved={found} onClose={() => setDialog(null)} />
            )}
            <ConfirmDialog
              title={text("courseAnswers.removeTitle")}
              isOpen={dialog === "remove"}
              onClose={() => setDialog(null)}
              confirmLabel={text("courseAnswers.remove")}
              cancelLabel={text("cancel")}
              onConfirm={remove}
              isDanger
            >
              <p>{text("courseAnswers.removeHint", { question: found.question })}</p>
            </ConfirmDialog>
          </article>
        )}
      </Loaded>
    </div>
  );
}
