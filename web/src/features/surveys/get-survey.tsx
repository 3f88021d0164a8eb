/** The page of a survey: students answer it, and staff edit it or read its results. */
import { useParams, useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../client/data.ts";
import { AssignedTo } from "../../shared/assign/assigned-to.tsx";
import { useIsOpen } from "../../shared/course/if-open.tsx";
import { lazyPart } from "../../shared/lazy-part.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../ui/breadcrumbs.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { PageHead, Skeleton } from "../../ui/elements.tsx";
import { Menu } from "../../ui/menu.tsx";
import { text } from "../../ui/text.ts";
import { reasonOf, toast } from "../../ui/toast.tsx";
import { AnswerSurvey } from "./answer-survey.tsx";
import { SurveyResults } from "./get-survey-results.tsx";
import { type Survey, SurveyBadge, SurveyFacts } from "./list-surveys.tsx";
import "./surveys.css";

const SurveyEditor = lazyPart(async () => (await import("./update-survey.tsx")).SurveyEditor, <Skeleton />);

export function SurveyPage() {
  const { surveyId = "" } = useParams({ strict: false });
  const found = useRead("surveys.getSurvey", { surveyId });
  return <Loaded of={found}>{(survey) => <SurveyDetails key={surveyId} survey={survey} />}</Loaded>;
}

function SurveyDetails({ survey }: { readonly survey: Survey }) {
  const [isEditing, setEditing] = useState(false);
  const { courseId, title, state, progress, timeZone } = survey;
  const canEdit = useIsOpen() && progress !== null;
  return (
    <>
      <PageHead
        title={title}
        path={
          <Breadcrumbs>
            <PlaceLink href={`/courses/${courseId}/quizzes`}>{text("surveys.back")}</PlaceLink>
          </Breadcrumbs>
        }
        lead={
          <p className="row soft">
            <SurveyFacts survey={survey} timeZone={timeZone} />
            <SurveyBadge survey={survey} />
          </p>
        }
        actions={canEdit && <SurveyActions survey={survey} onEdit={() => setEditing(true)} />}
      />
      <div className="survey stack-wide">
        {!survey.isStudent && !isEditing && state !== "draft" && (
          <AssignedTo courseId={courseId} id={survey.surveyId} />
        )}
        {progress === null ? (
          survey.isStudent ? (
            <AnswerSurvey survey={survey} />
          ) : (
            <p className="soft">{text("onlyInstructors")}</p>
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

function SurveyActions({ survey, onEdit }: { readonly survey: Survey; readonly onEdit: () => void }) {
  const { history } = useRouter();
  const { surveyId, courseId, title, state, version } = survey;
  const [isDeleting, setDeleting] = useState(false);
  const update = useCommand("surveys.updateSurvey");
  const remove = useCommand("surveys.deleteSurvey");
  const unpublish = () =>
    void update.run({ surveyId, version, published: false }).catch((error) => toast(reasonOf(error)));
  const ifPublished = [
    { id: "edit", label: text("edit"), run: onEdit },
    { id: "unpublish", label: text("surveys.unpublish"), run: unpublish },
  ];
  return (
    <>
      <Menu
        label={text("actionsFor", { name: title })}
        actions={[
          ...(state === "draft" ? [] : ifPublished),
          { id: "delete", label: text("surveys.delete"), isDangerous: true, run: () => setDeleting(true) },
        ]}
      />
      <ConfirmDialog
        title={text("surveys.deleteTitle", { title })}
        isOpen={isDeleting}
        onClose={() => setDeleting(false)}
        confirmLabel={text("surveys.delete")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => {
          await remove.run({ surveyId }, key);
          history.replace(`/courses/${courseId}/quizzes`);
        }}
      >
        <p>{text("surveys.deleteHint")}</p>
      </ConfirmDialog>
    </>
  );
}
