/** The grader: all answers to one question, one after the other. */

import { useParams, useRouter, useSearch } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { read } from "../../../client/client.ts";
import { useRead } from "../../../client/data.ts";
import { atNode } from "../../../client/nodes.ts";
import { AttachmentList } from "../../../shared/attachments/attachment-list.tsx";
import { useSectionFilter } from "../../../shared/course/section-filter.tsx";
import { kindOf } from "../../../shared/files/file-kind.ts";
import { PatientImage } from "../../../shared/files/patient-image.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { imageUrlOf } from "../../../shared/markdown/markdown-image.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { Badge, PageHead } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { GradeWithAi } from "../../ai-grading/task/open-task.tsx";
import { ItemInput } from "../../question-bank/inputs/item-input.tsx";
import { ItemTitle } from "../../question-bank/item-title.tsx";
import { gradeText } from "../quiz/quiz-facts.tsx";
import { type Answer, GradeForm, GradeLine } from "./grade-answer.tsx";
import "./messages.ts";

export function GraderPage() {
  const { courseId = "", quizId = "", itemId = "" } = useParams({ strict: false });
  const { answer: answerId } = useSearch({ strict: false });
  const { history } = useRouter();
  const [hidesNames, setHidesNames] = useState(false);
  const quiz = useRead("quizzes.getQuiz", { quizId }).data;
  const section = useSectionFilter(courseId);
  const found = useRead("quizzes.getAnswerToGrade", {
    quizId,
    itemId,
    ...section,
    ...(answerId && { answerId }),
  });
  const path = quizPath({ courseId, quizId });
  const address = `${path}/grade/${itemId}?answer=`;
  const { previousId, nextId } = found.data ?? {};

  // "The first that needs a grade" changes as people grade, so the address must name the answer.
  const firstId = answerId === undefined && !found.isFetching ? found.data?.answerId : undefined;
  useEffect(() => {
    if (firstId !== undefined) history.replace(address + firstId);
  }, [firstId, history, address]);

  useEffect(() => {
    function onKeyDown(event: KeyboardEvent) {
      const id = event.altKey && { PageUp: previousId, PageDown: nextId }[event.key];
      if (!id) return;
      event.preventDefault();
      history.replace(address + id);
    }
    addEventListener("keydown", onKeyDown);
    return () => removeEventListener("keydown", onKeyDown);
  }, [previousId, nextId, history, address]);

  function goOn(graded: Answer) {
    const id = graded.points === null ? graded.nextUngradedId : graded.nextId;
    if (id !== null) return history.replace(address + id);
    toast(text("grader.last"));
    history.push(`${path}/grading`);
  }

  return (
    <Loaded of={{ ...found, data: answerId === undefined ? undefined : found.data }} lines={6}>
      {(answer) => (
        <>
          <PageHead
            title={<ItemTitle title={answer.title} />}
            documentTitle={answer.title}
            path={
              <Breadcrumbs>
                <PlaceLink href={path}>{quiz?.title ?? "…"}</PlaceLink>
                <PlaceLink href={`${path}/grading`}>{text("quiz.tab.grading")}</PlaceLink>
              </Breadcrumbs>
            }
            lead={
              <p className="soft">
                {answer.toGrade > 0
                  ? text("quiz.toGrade", { count: answer.toGrade })
                  : text("grader.allGraded")}
              </p>
            }
            actions={
              <>
                {["essay", "short_text", "file_upload"].includes(answer.item.type) && (
                  <GradeWithAi courseId={courseId} workId={quizId} partId={itemId} />
                )}
                <Checkbox isSelected={hidesNames} onChange={setHidesNames}>
                  {text("grader.hideNames")}
                </Checkbox>
                <span className="row">
                  <IconButton
                    icon="back"
                    label={text("grading.previous")}
                    isDisabled={!previousId}
                    onPress={() => history.replace(address + previousId)}
                  />
                  <span className="number">
                    {text("grading.place", { at: answer.place, count: answer.count })}
                  </span>
                  <IconButton
                    icon="next"
                    label={text("grading.next")}
                    isDisabled={!nextId}
                    onPress={() => history.replace(address + nextId)}
                  />
                </span>
              </>
            }
          />
          <div key={answer.answerId} className="split">
            <Work
              answer={answer}
              name={hidesNames ? text("grader.answer", { number: answer.place }) : answer.studentName}
            />
            <div className="stack">
              {answer.correction !== null && (
                <Notice tone="warm" title={text(`regrade.is.${answer.correction}`)}>
                  {text("grader.corrected")}
                </Notice>
              )}
              <GradeForm answer={answer} onSaved={() => goOn(answer)} />
              {answer.grades.length > 0 && (
                <details className="grade-more">
                  <summary>{text("grading.history")}</summary>
                  <ol className="list">
                    {answer.grades.map((grade) => (
                      <li key={grade.version}>
                        <GradeLine grade={grade} />
                      </li>
                    ))}
                  </ol>
                </details>
              )}
            </div>
          </div>
        </>
      )}
    </Loaded>
  );
}

function Work({ answer, name }: { readonly answer: Answer; readonly name: string }) {
  const { item, response, images, points } = answer;
  return (
    <div className="stack">
      <section className="card stack" aria-labelledby="graded-answer">
        <div className="row row-apart">
          <h2 id="graded-answer">{name}</h2>
          <Badge tone={points === null ? "warm" : undefined}>
            {points === null ? text("results.notGraded") : gradeText(points, answer.pointsMax)}
          </Badge>
        </div>
        <ItemInput item={item} response={response} images={images} />
        {response === null && <p className="faint">{text("grader.blank")}</p>}
        {answer.files
          .filter(({ file }) => /\.(?:png|jpe?g|webp|gif)$/i.test(file.fileName))
          .map(({ fileId }) => (
            <UploadedImage key={fileId} fileId={fileId} />
          ))}
        <AttachmentList
          items={answer.files}
          keyOf={({ fileId }) => fileId}
          linkOf={({ fileId }) => read("quizzes.getAnswerFile", { fileId })}
        />
      </section>
      {(["solution", "graderNotes"] as const).map(
        (part) =>
          answer[part] !== "" && (
            <div key={part} className="stack-tight">
              <h3>{text(`grader.${part}`)}</h3>
              <Markdown source={answer[part]} imageUrl={imageUrlOf(images)} />
            </div>
          ),
      )}
    </div>
  );
}

function UploadedImage({ fileId }: { readonly fileId: string }) {
  const { data: file } = useRead("quizzes.getAnswerFile", { fileId });
  if (file === undefined || kindOf(file) !== "image") return null;
  return (
    <div>
      <PatientImage className="markdown-image" src={atNode(file.url)} alt={file.fileName} />
    </div>
  );
}
