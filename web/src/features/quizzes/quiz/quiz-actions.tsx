/** Preview, publish, duplicate and delete. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { read } from "../../../client/client.ts";
import { useCommand } from "../../../client/data.ts";
import { ActionsMenu } from "../../../shared/actions-menu.tsx";
import { useDefaultAssignTo } from "../../../shared/assign/default-assign-to.ts";
import { IfOpen, useIsLimited } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { PlayLiveButton } from "../../games/game/create-game.tsx";
import { inputOf } from "./parts.ts";
import { PublishDialog } from "./publish-quiz.tsx";
import { hasAttempts, useQuiz } from "./quiz-context.ts";
import "../../question-bank/bank/messages.ts";

type Action = "unpublish" | "duplicate" | "delete";

export function QuizActions() {
  const router = useRouter();
  const quiz = useQuiz();
  const { quizId, courseId, version, title, isPublished } = quiz;
  const isLimited = useIsLimited(quizId);
  const assigned = useDefaultAssignTo(courseId);
  const [asked, ask] = useState<Action | null>(null);
  const [isPublishing, setPublishing] = useState(false);
  const update = useCommand("quizzes.updateQuiz");
  const create = useCommand("quizzes.createQuiz");
  const remove = useCommand("quizzes.deleteQuiz");
  const actions: Record<Action, (key: string) => Promise<unknown>> = {
    unpublish: (key) => update.run({ quizId, version, published: false }, key),
    async duplicate(key) {
      const { parts } = await read("quizzes.getQuizParts", { quizId });
      const copy = {
        ...quiz.settings,
        ...assigned,
        courseId,
        title: text("quiz.copyOf", { title: title.slice(0, 180) }),
        parts: inputOf(parts),
      };
      router.history.push(quizPath({ courseId, ...(await create.run(copy, key)) }));
    },
    async delete(key) {
      await remove.run({ quizId }, key);
      router.history.replace(`/courses/${courseId}/quizzes`);
    },
  };
  const more: Action[] = ["duplicate"];
  if (!isLimited && !hasAttempts(quiz)) more.push(...(isPublished ? ["unpublish" as const] : []), "delete");
  return (
    <>
      {quiz.itemCount > 0 && (
        <PlaceLink look="plain" href={`${quizPath(quiz)}/preview`}>
          {text("quiz.preview")}
        </PlaceLink>
      )}
      <IfOpen>
        {quiz.itemCount > 0 && <PlayLiveButton courseId={courseId} source={{ quizId }} />}
        {!isLimited && !isPublished && quiz.itemCount > 0 && (
          <Button look="primary" onPress={() => setPublishing(true)}>
            {text("quiz.publish")}
          </Button>
        )}
      </IfOpen>
      <ActionsMenu
        kind="quiz"
        id={quizId}
        title={title}
        actions={more.map((id) => ({
          id,
          label: text(`quiz.${id}`),
          isDangerous: id === "delete",
          run: () => ask(id),
        }))}
      />
      {isPublishing && <PublishDialog onClose={() => setPublishing(false)} />}
      {asked !== null && (
        <ConfirmDialog
          title={text(`quiz.${asked}.title`, { title })}
          isOpen
          onClose={() => ask(null)}
          confirmLabel={text(`quiz.${asked}`)}
          cancelLabel={text("cancel")}
          isDanger={asked === "delete"}
          onConfirm={(key) => actions[asked](key).then(() => toast(text(`quiz.${asked}.done`)))}
        >
          <p>{text(`quiz.${asked}.hint`)}</p>
        </ConfirmDialog>
      )}
    </>
  );
}
