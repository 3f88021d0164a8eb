/** The page of a survey: students answer it, and staff edit it or read its results. */

import { useParams } from "@tanstack/react-router";
import { responsesMin } from "../../../../src/shared/anonymous-survey.ts";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { useIsOpen } from "../../shared/course/if-open.tsx";
import { lazyPart } from "../../shared/lazy-part.ts";
import { Badge, Skeleton } from "../../ui/elements.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { ActivityPage } from "../activities/page/activity-page.tsx";
import { AnswerSurvey } from "./answer-survey.tsx";
import { SurveyResults } from "./get-survey-results.tsx";
import "./messages.ts";
import "./surveys.css";

export type Survey = ReadOutput<"surveys.getSurvey">;

const SurveyEditor = lazyPart(async () => (await import("./update-survey.tsx")).SurveyEditor, <Skeleton />);

export function SurveyPage() {
  const { surveyId = "" } = useParams({ strict: false });
  const found = useRead("surveys.getSurvey", { surveyId });
  return <Loaded of={found}>{(survey) => <SurveyDetails key={surveyId} survey={survey} />}</Loaded>;
}

function SurveyDetails({ survey }: { readonly survey: Survey }) {
  const { surveyId, courseId, title, state, progress, questions } = survey;
  const isOpenCourse = useIsOpen();
  return (
    <ActivityPage
      courseId={courseId}
      activityId={surveyId}
      title={title}
      facts={text(survey.isAnonymous ? "surveys.isAnonymous" : "surveys.hasNames")}
      badges={state === "ended" && <Badge>{text("surveys.ended")}</Badge>}
      steps={{
        prepare: questions.length === 0 && { label: text("surveys.addQuestions"), address: "settings" },
      }}
      beforePublishing={survey.isAnonymous && <SmallClassNotice activityId={surveyId} />}
      tabs={
        progress === null
          ? undefined
          : {
              overview: [{ content: <SurveyOverview survey={survey} /> }],
              setUp: [
                isOpenCourse && {
                  content: <SurveyEditor key={survey.version} survey={survey} />,
                  hasMainButton: true,
                  draft: `survey:${surveyId}`,
                },
              ],
              statistics: [
                state !== "draft" && {
                  content: (
                    <div className="survey stack-wide">
                      <SurveyResults survey={survey} progress={progress} />
                    </div>
                  ),
                  hasMainButton: true,
                },
              ],
            }
      }
    >
      <div className="survey stack-wide">
        {survey.isStudent ? <AnswerSurvey survey={survey} /> : <p className="soft">{text("onlyStaff")}</p>}
      </div>
    </ActivityPage>
  );
}

/** Students would answer for nothing, because no one could ever see the results. */
function SmallClassNotice({ activityId }: { readonly activityId: string }) {
  const count = useRead("activities.getActivity", { activityId }).data?.counts?.expected;
  if (count === undefined || count >= responsesMin) return null;
  return <Notice tone="warm">{text("surveys.smallClass", { number: count })}</Notice>;
}

function SurveyOverview({ survey: { description, questions } }: { readonly survey: Survey }) {
  const numbered = questions.map((question, at) => ({ ...question, number: at + 1 }));
  return (
    <section className="section">
      <h2>{text("surveys.questions")}</h2>
      {description !== "" && <p>{description}</p>}
      {questions.length === 0 ? (
        <p className="soft">{text("surveys.noQuestions")}</p>
      ) : (
        <ol className="list">
          {numbered.map((question) => (
            <li key={question.number}>
              <bdi>{question.text}</bdi>
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}
