/** The grader: all answers to one question, without names. The next ones load behind the one on the screen. */

import { useParams, useRouter } from "@tanstack/react-router";
import { useCallback, useEffect, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { command } from "../../../client/client.ts";
import { refresh, useRead } from "../../../client/data.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { usePagingKeys, useShortcut } from "../../../shared/grading/keys.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { PageTitle } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { urlOf, useExam } from "../exam-page.tsx";
import type { Answer } from "./answer-pictures.tsx";
import { GradeAnswer } from "./grade-paper-answer.tsx";
import { labelIn, useOpenGrader } from "./question-queues.tsx";
import "../../../shared/files/reader.css";
import "../../../shared/grading/grading.css";

export function GraderPage() {
  const { answerId = "" } = useParams({ strict: false });
  const found = useRead("paper-exams.getPaperAnswer", { answerId });
  if (found.data !== undefined) return <Grader answer={found.data} />;
  return (
    <div className="page">
      <Loaded of={found} lines={6}>
        {() => null}
      </Loaded>
    </div>
  );
}

function Preloaded({ answerId }: { readonly answerId: string }) {
  const pictures = useRead("paper-exams.getPaperAnswer", { answerId }).data?.pictures ?? [];
  return pictures.map(({ file }) => <img key={file.fileName} hidden alt="" src={urlOf(file)} />);
}

function Grader({ answer }: { readonly answer: Answer }) {
  const { examId, path, found } = useExam();
  const { history } = useRouter();
  const { answerId, questionId, label, paperNumber } = answer;
  const all = useRead("paper-exams.listPaperAnswers", { examId, questionId }).data?.answers ?? [];
  const enabled = found.data?.isHomework === true;
  const homework = useRead("activities.getActivity", { activityId: examId }, { enabled }).data;
  const dueAt = enabled ? (homework?.dueAt ?? null) : null;
  const at = all.findIndex((each) => each.answerId === answerId);
  const goTo = (id: string | undefined) =>
    id === undefined ? null : () => history.replace(`${path}/answers/${id}`);
  const [previous, next] = [goTo(all[at - 1]?.answerId), goTo(all[at + 1]?.answerId)];
  usePagingKeys(previous, next);
  const [toLeft, toRight] = document.dir === "rtl" ? [next, previous] : [previous, next];
  useShortcut("ArrowLeft", toLeft);
  useShortcut("ArrowRight", toRight);

  const [claimed, setClaimed] = useState<readonly string[]>([]);
  const isWaiting = useIsOpen() && answer.points === null;
  const claim = useCallback(
    async () =>
      command(
        "paper-exams.claimPaperAnswers",
        { examId, questionId, after: paperNumber - 1 },
        crypto.randomUUID(),
      ),
    [examId, questionId, paperNumber],
  );
  useEffect(() => {
    let isCurrent = true;
    // If claiming answers fails, it's tried again when the grade is saved.
    if (isWaiting)
      claim().then(
        ({ answerIds }) => isCurrent && setClaimed(answerIds),
        () => {},
      );
    return () => {
      isCurrent = false;
    };
  }, [claim, isWaiting]);
  const upcoming = isWaiting
    ? claimed.slice(claimed.indexOf(answerId) + 1)
    : all.slice(at + 1, at + 2).map((each) => each.answerId);

  const openGrader = useOpenGrader();
  /** Opens the next ungraded answer, even of another question. If this answer was already graded, it opens the next paper instead. */
  async function goOn() {
    if (answer.regradeRequests.some(({ state }) => state === "open")) return history.push(`${path}/grading`);
    const rest = upcoming.length > 0 || !isWaiting ? { answerIds: upcoming, withOthers: 0 } : await claim();
    const step = goTo(rest.answerIds[0]);
    if (step !== null) return step();
    const following = found.data?.progress?.questions.find(
      (each) => each.questionId !== questionId && each.graded < each.answers,
    );
    if (isWaiting && rest.withOthers === 0 && following !== undefined && found.data !== undefined) {
      toast(text("paper.nextQuestion", { label: labelIn(found.data, following.questionId) }));
      await refresh();
      return openGrader(following.questionId, false);
    }
    toast(text(rest.withOthers > 0 ? "paper.withOthers" : "paper.lastAnswer"));
    await refresh();
    history.push(`${path}/grading`);
  }

  const left = all.filter(({ points }) => points === null).length;
  return (
    <div className="grade-page">
      <header className="reader-head">
        <PlaceLink look="quiet" icon="back" href={`${path}/grading`}>
          {text("paper.step.grade")}
        </PlaceLink>
        <div className="grow">
          <p className="faint">
            <bdi>{found.data?.title ?? "…"}</bdi> · {text("paper.leftToGrade", { count: left })}
          </p>
          <PageTitle title={text("paper.answerName", { label, number: paperNumber })} />
        </div>
        <div className="row">
          <IconButton
            icon="back"
            label={text("paper.previous")}
            isDisabled={!previous}
            onPress={() => previous?.()}
          />
          <span className="number">{text("grading.place", { at: at + 1, count: all.length })}</span>
          <IconButton icon="next" label={text("paper.next")} isDisabled={!next} onPress={() => next?.()} />
        </div>
      </header>
      <GradeAnswer key={answerId} examId={examId} answer={answer} dueAt={dueAt} onSaved={goOn} />
      {upcoming.map((id) => (
        <Preloaded key={id} answerId={id} />
      ))}
    </div>
  );
}
