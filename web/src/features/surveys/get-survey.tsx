/** The page of a survey: students answer it, and staff edit it or read its results. */

import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { useIsOpen } from "../../shared/course/if-open.tsx";
import { lazyPart } from "../../shared/lazy-part.ts";
import { Button } from "../../ui/button.tsx";
import { Badge, Skeleton } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { ActivityHead } from "../activities/activity/activity-head.tsx";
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
  const [isEditing, setEditing] = useState(false);
  const { surveyId, courseId, title, state, progress } = survey;
  const canEdit = useIsOpen() && progress !== null;
  return (
    <>
      <ActivityHead
        courseId={courseId}
        activityId={surveyId}
        title={title}
        facts={text(survey.isAnonymous ? "surveys.isAnonymous" : "surveys.hasNames")}
        badges={state === "ended" && <Badge>{text("surveys.ended")}</Badge>}
        // A draft is open in the editor, which saves and publishes it in one step.
        onPublish={null}
      >
        {canEdit && state !== "draft" && !isEditing && (
          <Button onPress={() => setEditing(true)}>{text("edit")}</Button>
        )}
      </ActivityHead>
      <div className="survey stack-wide">
        {progress === null ? (
          survey.isStudent ? (
            <AnswerSurvey survey={survey} />
          ) : (
            <p className="soft">{text("onlyStaff")}</p>
          )
        ) : canEdit && (isEditing || state === "draft") ? (
          <SurveyEditor survey={survey} onClose={() => setEditing(false)} />
        ) : (
          <SurveyResults survey={survey} progress={progress} />
        )}
      </div>
    </>
  );
}
