/** What a quiz adds to the header of all work: its size, the preview, and a last check before it's published. */
import { useState } from "react";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { Badge } from "../../../ui/elements.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import { ActivityHead } from "../../activities/activity/activity-head.tsx";
import { CreateGame } from "../../games/game/create-game.tsx";
import { PublishDialog } from "./publish-quiz.tsx";
import { useQuiz } from "./quiz-context.ts";
import "./messages.ts";

export function QuizHead() {
  const quiz = useQuiz();
  const { quizId, courseId, title, itemCount, counts, rules } = quiz;
  const [dialog, setDialog] = useState<"publish" | "game" | null>(null);
  const close = () => setDialog(null);
  const inProgress = counts?.inProgress ?? 0;
  const minutes = counts === null ? null : rules.timeLimitMinutes;
  const play = { id: "play", label: text("games.playLive"), run: () => setDialog("game") };
  return (
    <>
      <ActivityHead
        courseId={courseId}
        activityId={quizId}
        title={title}
        facts={inOneLine(
          text("quiz.questions", { count: itemCount }),
          minutes !== null && text("quiz.minutes", { count: minutes }),
        )}
        badges={
          <>
            {!quiz.isGraded && <Badge>{text("quiz.practice")}</Badge>}
            {inProgress > 0 && <Badge tone="accent">{text("quiz.inProgress", { count: inProgress })}</Badge>}
          </>
        }
        // A game would show the answers to students who are taking the quiz.
        actions={itemCount > 0 && inProgress === 0 ? [play] : []}
        onPublish={itemCount > 0 ? () => setDialog("publish") : null}
      >
        {counts !== null && itemCount > 0 && (
          <PlaceLink look="plain" href={`${quizPath(quiz)}/preview`}>
            {text("quiz.preview")}
          </PlaceLink>
        )}
      </ActivityHead>
      {dialog === "publish" && <PublishDialog onClose={close} />}
      {dialog === "game" && <CreateGame courseId={courseId} source={{ quizId }} onClose={close} />}
    </>
  );
}
