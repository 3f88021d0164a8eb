/** The page of a quiz: rules and attempts for students, tabs for instructors. */
import { Link, Outlet, useParams } from "@tanstack/react-router";
import { Fragment } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { useIsLimited } from "../../../shared/course/if-open.tsx";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { text } from "../../../ui/text.ts";
import { WhatStaysOpen } from "../../materials/contents/what-stays-open.tsx";
import { WorkMode } from "../../tutor/rules/work-mode.tsx";
import { MyAttempts } from "../attempts/my-attempts.tsx";
import { type Quiz, QuizContext } from "./quiz-context.ts";
import { QuizHead } from "./quiz-head.tsx";
import { reviewTimesOf } from "./review-times.ts";
import { attemptsText, timeLimitText } from "./rules-text.ts";
import "./messages.ts";

const tabs = ["questions", "settings", "monitor", "results", "grading", "statistics"] as const;

export function QuizPage() {
  const { courseId = "", quizId = "" } = useParams({ strict: false });
  const isLimited = useIsLimited();
  const course = useRead("courses.getCourse", { courseId }).data;
  const found = useRead("quizzes.getQuiz", { quizId });
  return (
    <Loaded of={found}>
      {(quiz) => (
        <QuizContext
          key={quizId}
          value={{ ...quiz, mayManage: course?.mayManage === true && isOpen(course) }}
        >
          <QuizHead />
          <div className="stack-wide">
            {quiz.mine !== null && <ForStudent quiz={quiz} />}
            {quiz.counts !== null && (
              <>
                <nav className="tabs quiz-tabs" aria-label={text("quiz.tabs")}>
                  {tabs
                    .filter((tab) => tab !== "statistics" || !isLimited)
                    .filter((tab) => tab !== "monitor" || quiz.isMonitored)
                    .map((tab) => (
                      <Link
                        key={tab}
                        to={quizPath(quiz) + (tab === "questions" ? "" : `/${tab}`)}
                        className="tab"
                        activeOptions={{ exact: true }}
                      >
                        {text(`quiz.tab.${tab}`)}
                      </Link>
                    ))}
                </nav>
                <Outlet />
              </>
            )}
          </div>
        </QuizContext>
      )}
    </Loaded>
  );
}

function ForStudent({ quiz }: { readonly quiz: Quiz }) {
  const { courseId, quizId, rules, settings, review, timeZone } = quiz;
  const times = reviewTimesOf(settings);
  const facts = [
    ["opensAt", rules.opensAt !== null && dateTimeIn(rules.opensAt, timeZone)],
    ["closesAt", rules.closesAt !== null && dateTimeIn(rules.closesAt, timeZone)],
    ["timeLimit", timeLimitText(rules)],
    ["attemptsMax", attemptsText(rules)],
    ["gradeMethod", rules.attemptsMax !== 1 && text(`quiz.choice.${settings.gradeMethod}`)],
    ["feedback", settings.feedback !== "deferred" && text(`quiz.choice.${settings.feedback}`)],
    ["reviewGrade", text(`quiz.choice.${review.grade ? "after_submit" : times.reviewGrade}`)],
    ["reviewSolutions", text(`quiz.choice.${review.solutions ? "after_submit" : times.reviewSolutions}`)],
  ] as const;
  return (
    <>
      {settings.instructions.trim() !== "" && <Markdown source={settings.instructions} />}
      <div className="card stack-tight">
        <dl className="facts quiz-rules">
          {facts.map(
            ([name, value]) =>
              value !== false && (
                <Fragment key={name}>
                  <dt>{text(`quiz.field.${name}`)}</dt>
                  <dd>{value}</dd>
                </Fragment>
              ),
          )}
        </dl>
        {rules.hasOwnDates && <p className="faint">{text("quiz.ownDates")}</p>}
      </div>
      {quiz.isPublished && <MyAttempts courseId={courseId} quizId={quizId} />}
      <WorkMode courseId={courseId} workId={quizId} />
      <WhatStaysOpen
        courseId={courseId}
        activityId={quizId}
        isInRoom={settings.requiresExamBrowser || settings.requiresSchoolNetwork}
      />
    </>
  );
}
