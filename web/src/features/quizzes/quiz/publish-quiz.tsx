/** Publishing can't be undone once a student starts, so this first shows who could start, and when. */
import { useRouter } from "@tanstack/react-router";
import { useCommand, useRead } from "../../../client/data.ts";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { hasDraft } from "../../../ui/forms/draft.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { settingsDraftOf, useQuiz } from "./quiz-context.ts";
import { sizeText } from "./quiz-facts.tsx";
import { attemptsText, timeLimitText } from "./rules-text.ts";

export function PublishDialog({ onClose }: { readonly onClose: () => void }) {
  const { history } = useRouter();
  const quiz = useQuiz();
  const { quizId, version, title, rules, settings, timeZone } = quiz;
  const update = useCommand("quizzes.updateQuiz");
  const warnings = useRead("quizzes.getQuizParts", { quizId }).data?.warnings ?? [];
  const dialog = { isOpen: true, onClose, cancelLabel: text("cancel") };

  async function publish(key: string) {
    await update.run({ quizId, version, published: true }, key);
    toast(text("quiz.publish.done"));
  }

  if (hasDraft(settingsDraftOf(quiz)))
    return (
      <ConfirmDialog
        {...dialog}
        title={text("quiz.unsaved.title")}
        confirmLabel={text("quiz.unsaved.open")}
        onConfirm={async () => history.push(`${quizPath(quiz)}/settings`)}
      >
        <p>{text("quiz.unsaved.hint")}</p>
      </ConfirmDialog>
    );
  return (
    <ConfirmDialog
      {...dialog}
      title={text("quiz.publish.title", { title })}
      confirmLabel={text("quiz.publish")}
      onConfirm={publish}
    >
      <div className="stack">
        <p className="soft">{sizeText(quiz)}</p>
        <dl className="facts quiz-rules">
          <dt>{text("quiz.field.opensAt")}</dt>
          <dd>{rules.opensAt === null ? text("quiz.opensNow") : dateTimeIn(rules.opensAt, timeZone)}</dd>
          <dt>{text("quiz.field.closesAt")}</dt>
          <dd>
            {rules.closesAt === null ? text("quiz.choice.never") : dateTimeIn(rules.closesAt, timeZone)}
          </dd>
          <dt>{text("quiz.field.timeLimit")}</dt>
          <dd>{timeLimitText(rules)}</dd>
          <dt>{text("quiz.field.attemptsMax")}</dt>
          <dd>{attemptsText(rules)}</dd>
          <dt>{text("quiz.field.password")}</dt>
          <dd>{text(settings.password === null ? "quiz.noPassword" : "quiz.hasPassword")}</dd>
        </dl>
        {warnings.length > 0 && (
          <Notice tone="warm" title={text("quiz.publish.warnings", { count: warnings.length })}>
            {warnings[0]}
          </Notice>
        )}
        <p>{text("quiz.publish.hint")}</p>
      </div>
    </ConfirmDialog>
  );
}
