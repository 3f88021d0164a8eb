/** How a quiz fills the page of all work for people who teach. */
import { useState } from "react";
import { usePages, useRead } from "../../../client/data.ts";
import { useIsLimited } from "../../../shared/course/if-open.tsx";
import { useSectionFilter } from "../../../shared/course/section-filter.tsx";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { Skeleton } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { ActivityPage } from "../../activities/page/activity-page.tsx";
import { settingsDraftOf, useQuiz } from "./quiz-context.ts";
import { headOf, QuizRules } from "./quiz-rules.tsx";
import { reviewTimesOf } from "./review-times.ts";
import { attemptsText, timeLimitText } from "./rules-text.ts";
import "../../games/messages.ts";
import "./messages.ts";

const waiting = <Skeleton />;
const Builder = lazyPart(async () => (await import("./set-quiz-parts.tsx")).QuizBuilder, waiting);
const Settings = lazyPart(async () => (await import("./update-quiz.tsx")).QuizSettings, waiting);
const Monitor = lazyPart(async () => (await import("../exams/monitor-exam.tsx")).ExamMonitor, waiting);
const Results = lazyPart(async () => (await import("../results/list-results.tsx")).Results, waiting);
const Grading = lazyPart(async () => (await import("../results/list-asked-items.tsx")).Grading, waiting);
const Statistics = lazyPart(
  async () => (await import("../results/get-quiz-statistics.tsx")).QuizStatistics,
  waiting,
);
const CreateGame = lazyPart(async () => (await import("../../games/game/create-game.tsx")).CreateGame);

export function StaffQuiz() {
  const quiz = useQuiz();
  const { quizId, courseId, itemCount, counts } = quiz;
  const isLimited = useIsLimited();
  const [isPlaying, setPlaying] = useState(false);
  const enabled = (counts?.toGrade ?? 0) > 0;
  const asked = usePages(
    "quizzes.listAskedItems",
    { quizId, ...useSectionFilter(courseId) },
    { enabled },
  ).data;
  const ungraded = asked?.pages[0]?.items.find(({ toGrade }) => toGrade > 0);
  // Without a closing date, the correct answers never appear by themselves.
  const keysNeedRelease =
    counts !== null &&
    counts.submitted >= Math.max(1, counts.students) &&
    !quiz.review.solutions &&
    reviewTimesOf(quiz.settings).reviewSolutions === "on_release" &&
    !quiz.keysWaitFor?.until;
  const play = { id: "play", label: text("games.playLive"), run: () => setPlaying(true) };
  return (
    <>
      <ActivityPage
        {...headOf(quiz)}
        buttons={
          itemCount > 0 && (
            <PlaceLink look="plain" icon="eye" href={`${quizPath(quiz)}/preview`}>
              {text("quiz.preview")}
            </PlaceLink>
          )
        }
        // A game would show the answers to students who are taking the quiz.
        actions={itemCount > 0 && counts?.inProgress === 0 ? [play] : []}
        steps={{
          prepare: itemCount === 0 && { label: text("quiz.addQuestions"), address: "questions" },
          grade: ungraded ? `grade/${ungraded.itemId}` : "grading",
          finish: keysNeedRelease && { label: text("results.releaseKeys"), address: "submissions" },
        }}
        beforePublishing={<BeforePublishing />}
        tabs={{
          overview: [{ content: <QuizRules quiz={quiz} /> }],
          setUp: [
            { content: <Settings />, hasMainButton: true, draft: settingsDraftOf(quiz) },
            { address: "questions", label: text("quiz.tab.questions"), content: <Builder /> },
          ],
          submissions: [
            { content: <Results /> },
            quiz.isMonitored && { address: "monitor", label: text("quiz.tab.monitor"), content: <Monitor /> },
          ],
          grade: [{ content: <Grading /> }],
          statistics: [!isLimited && { content: <Statistics /> }],
        }}
      />
      {isPlaying && <CreateGame courseId={courseId} source={{ quizId }} onClose={() => setPlaying(false)} />}
    </>
  );
}

/** Publishing can't be undone once a student starts, so this shows the rules once more. */
function BeforePublishing() {
  const { quizId, rules, settings } = useQuiz();
  const times = reviewTimesOf(settings);
  const warnings = useRead("quizzes.getQuizParts", { quizId }).data?.warnings ?? [];
  return (
    <>
      <dl className="facts quiz-rules">
        <dt>{text("quiz.field.timeLimit")}</dt>
        <dd>{timeLimitText(rules)}</dd>
        <dt>{text("quiz.field.attemptsMax")}</dt>
        <dd>{attemptsText(rules)}</dd>
        <dt>{text("quiz.field.password")}</dt>
        <dd>{text(settings.password === null ? "quiz.noPassword" : "quiz.hasPassword")}</dd>
        <dt>{text("quiz.field.reviewGrade")}</dt>
        <dd>{text(`quiz.choice.${times.reviewGrade}`)}</dd>
        <dt>{text("quiz.field.reviewSolutions")}</dt>
        <dd>{text(`quiz.choice.${times.reviewSolutions}`)}</dd>
      </dl>
      {warnings.length > 0 && (
        <Notice tone="warm" title={text("quiz.publish.warnings", { count: warnings.length })}>
          {[...new Set(warnings)].map((warning) => (
            <p key={warning}>{warning}</p>
          ))}
        </Notice>
      )}
      <p>{text("quiz.publish.hint")}</p>
    </>
  );
}
