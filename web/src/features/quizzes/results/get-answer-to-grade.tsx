/** The grader: all answers to one question, one after the other. */

import { useQuery } from "@tanstack/react-query";
import { useParams, useRouter, useSearch } from "@tanstack/react-router";
import { useCallback, useEffect, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { commandOnce, read } from "../../../client/client.ts";
import { readQuery, useRead } from "../../../client/data.ts";
import { atNode } from "../../../client/nodes.ts";
import { AttachmentList } from "../../../shared/attachments/attachment-list.tsx";
import { useSectionFilter } from "../../../shared/course/section-filter.tsx";
import { kindOf } from "../../../shared/files/file-kind.ts";
import { PatientImage } from "../../../shared/files/patient-image.tsx";
import { ClaimNotice, claimNext, useClaimed } from "../../../shared/grading/claims.tsx";
import { usePagingKeys } from "../../../shared/grading/keys.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { imageUrlOf } from "../../../shared/markdown/markdown-image.tsx";
import { StudentName } from "../../../shared/people/student-name.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { Badge, PageTitle } from "../../../ui/elements.tsx";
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
import "../../../shared/files/reader.css";
import "../../../shared/grading/grading.css";

export function GraderPage() {
  const { courseId = "", quizId = "", itemId = "" } = useParams({ strict: false });
  const { answer: answerId } = useSearch({ strict: false });
  const { history } = useRouter();
  const [hidesNames, setHidesNames] = useState(false);
  const quiz = useRead("quizzes.getQuiz", { quizId }).data;
  const section = useSectionFilter(courseId);
  const found = useQuery({
    ...readQuery("quizzes.getAnswerToGrade", {
      quizId,
      itemId,
      hidesNames,
      ...section,
      ...(answerId && { answerId }),
    }),
    // The answer stays on the screen while it's loaded with or without its name, so that the checkbox keeps the focus.
    placeholderData: (shown) => (shown?.answerId === answerId ? shown : undefined),
  });
  const path = quizPath({ courseId, quizId });
  const address = `${path}/grade/${itemId}?answer=`;
  const { previousId, nextId } = found.data ?? {};

  const { sectionId } = section;
  const claim = useCallback(
    (fromId?: string) => commandOnce("quizzes.claimAnswer", { quizId, itemId, sectionId, answerId: fromId }),
    [quizId, itemId, sectionId],
  );
  // "The first that needs a grade" changes as people grade, so the address must name the answer.
  const first = useClaimed(answerId === undefined ? claim : null);
  const firstId =
    answerId === undefined && first && !found.isFetching
      ? (first.claimedId ?? found.data?.answerId)
      : undefined;
  useEffect(() => {
    if (firstId !== undefined) history.replace(address + firstId);
  }, [firstId, history, address]);

  const goTo = (id: string | null | undefined) => (id ? () => history.replace(address + id) : null);
  const [previous, next] = [goTo(previousId), goTo(nextId)];
  usePagingKeys(previous, next);

  /** After an ungraded answer, opens the next ungraded one. After one that was already graded, opens the next in order. */
  async function goOn(graded: Answer) {
    const { claimedId: id, withOthers } =
      graded.points === null
        ? await claimNext(claim, graded.nextUngradedId)
        : { claimedId: graded.nextId, withOthers: 0 };
    const hadRequest = graded.regradeRequests.some(({ state }) => state === "open");
    const nextPath = hadRequest ? graded.nextRequestPath : id && address + id;
    if (nextPath) return history.replace(nextPath);
    toast(text(withOthers > 0 ? "grading.restTaken" : "grader.last"));
    history.push(`${path}/grading`);
  }

  const answer = answerId === undefined ? undefined : found.data;
  if (answer === undefined)
    return (
      <div className="page grader">
        <Loaded of={{ ...found, data: answer }} lines={6}>
          {() => null}
        </Loaded>
      </div>
    );
  return (
    <div className="grade-page grader">
      <header className="reader-head">
        <PlaceLink look="quiet" icon="back" href={`${path}/grading`}>
          {text("quiz.tab.grading")}
        </PlaceLink>
        <div className="grow">
          <p className="faint">
            {quiz?.title ?? "…"} ·{" "}
            {answer.toGrade > 0 ? text("quiz.toGrade", { count: answer.toGrade }) : text("grader.allGraded")}
          </p>
          <PageTitle title={<ItemTitle title={answer.title} />} documentTitle={answer.title} />
        </div>
        <div className="row">
          <IconButton
            icon="back"
            label={text("grading.previous")}
            isDisabled={!previous}
            onPress={() => previous?.()}
          />
          <span className="number">{text("grading.place", { at: answer.place, count: answer.count })}</span>
          <IconButton icon="next" label={text("grading.next")} isDisabled={!next} onPress={() => next?.()} />
        </div>
      </header>
      <div key={answer.answerId} className="grade-desk">
        <section className="grade-answer stack" aria-label={answer.title} tabIndex={0}>
          <div className="row">
            <span className="grow">
              <Checkbox isSelected={hidesNames} onChange={setHidesNames}>
                {text("grader.hideNames")}
              </Checkbox>
            </span>
            {["essay", "short_text", "file_upload"].includes(answer.item.type) && (
              <GradeWithAi courseId={courseId} workId={quizId} partId={itemId} />
            )}
          </div>
          <Work answer={answer} hidesNames={hidesNames} />
        </section>
        <aside className="grade-side stack" aria-label={text("quiz.tab.grading")}>
          {answer.points === null && <ClaimNotice claim={claim} id={answer.answerId} />}
          {answer.correction !== null && (
            <Notice tone="warm" title={text(`regrade.is.${answer.correction}`)}>
              {text("grader.corrected")}
            </Notice>
          )}
          {quiz?.review.grade && <p className="faint">{text("grader.shownOnceSaved")}</p>}
          <GradeForm
            answer={answer}
            part={{ activityId: quizId, partId: itemId }}
            section={section}
            onSaved={() => goOn(answer)}
          />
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
        </aside>
      </div>
    </div>
  );
}

function Work({ answer, hidesNames }: { readonly answer: Answer; readonly hidesNames: boolean }) {
  const { item, response, images, points } = answer;
  return (
    <div className="stack">
      <section className="card stack" aria-labelledby="graded-answer">
        <div className="row row-apart">
          <h2 id="graded-answer">
            {answer.studentId === null ? (
              answer.studentName
            ) : (
              <StudentName personId={answer.studentId} name={answer.studentName} />
            )}
          </h2>
          <Badge tone={points === null ? "warm" : undefined}>
            {points === null ? text("results.notGraded") : gradeText(points, answer.pointsMax)}
          </Badge>
        </div>
        {answer.tries.length > 0 && <Tries answer={answer} />}
        <ItemInput
          item={item}
          response={response}
          images={images}
          score={points === null ? answer.score : null}
          readings={answer.score}
        />
        {response === null && <p className="faint">{text("grader.blank")}</p>}
        {answer.files
          .filter(({ file }) => /\.(?:png|jpe?g|webp|gif)$/i.test(file.fileName))
          .map(({ fileId }) => (
            <UploadedImage key={fileId} fileId={fileId} hidesNames={hidesNames} />
          ))}
        <AttachmentList
          items={answer.files}
          keyOf={({ fileId }) => fileId}
          linkOf={({ fileId }) => read("quizzes.getAnswerFile", { fileId, hidesNames })}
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

function Tries({ answer: { tries, points, pointsMax } }: { readonly answer: Answer }) {
  return (
    <Notice tone={points === null ? "warm" : "accent"} title={text("grader.tries")}>
      <ol className="stack-tight">
        {[...tries.entries()].map(([number, each]) => (
          <li key={number}>
            <p>
              <code dir="ltr">{each.text}</code>
            </p>
            {text(each.needsGrade ? "grader.tryIfCorrect" : "grader.tryEarned", {
              grade: gradeText(each.points, pointsMax),
            })}{" "}
            {each.needsGrade && points === null && <strong>{text("grader.tryNeedsGrade")}</strong>}
          </li>
        ))}
      </ol>
    </Notice>
  );
}

function UploadedImage({ fileId, hidesNames }: { readonly fileId: string; readonly hidesNames: boolean }) {
  const { data: file } = useRead("quizzes.getAnswerFile", { fileId, hidesNames });
  if (file === undefined || kindOf(file) !== "image") return null;
  return (
    <div>
      <PatientImage className="markdown-image" src={atNode(file.url)} alt={file.fileName} />
    </div>
  );
}
