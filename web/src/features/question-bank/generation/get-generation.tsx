/** A set of drafts: its progress, its review, and the step from there to a quiz. */
import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { JobProgress } from "../../../shared/job.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState, PageHead } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { NoModelReason } from "../../language-models/get-course-model.tsx";
import { BankPath } from "../bank/bank-path.tsx";
import { CreateQuiz } from "../bank/create-quiz.tsx";
import { type Generation, Review } from "./review-draft.tsx";
import "./messages.ts";

/** The form, with what was chosen for this generation. */
const formPath = ({ courseId, generationId }: Pick<Generation, "courseId" | "generationId">) =>
  `/courses/${courseId}/question-bank/generate?like=${generationId}`;

export function GenerationPage() {
  const { courseId = "", generationId = "" } = useParams({ strict: false });
  const found = useRead("question-bank.getGeneration", { generationId });
  const [isCreatingQuiz, setCreatingQuiz] = useState(false);
  const { title = "", drafts = [], job = null } = found.data ?? {};
  const slots = drafts.flatMap(({ itemId, item }) =>
    itemId === null ? [] : { itemId, points: item.points },
  );
  const isDone = job === null && slots.length > 0 && drafts.every(({ state }) => state !== "waiting");

  const quizButton = slots.length > 0 && (
    <IfOpen>
      <Button look={isDone ? "primary" : "plain"} autoFocus={isDone} onPress={() => setCreatingQuiz(true)}>
        {text("generation.createQuiz", { count: slots.length })}
      </Button>
    </IfOpen>
  );
  return (
    <>
      <PageHead
        title={text("generation.review")}
        path={<BankPath courseId={courseId} />}
        lead={<p className="soft">{title}</p>}
        actions={
          drafts.length > 0 && (
            <IfOpen>
              <PlaceLink href={formPath({ courseId, generationId })} look="plain">
                {text("generation.more")}
              </PlaceLink>
              {!isDone && quizButton}
            </IfOpen>
          )
        }
      />
      <Loaded of={found}>
        {(generation) => (
          <div className="stack">
            {isDone && (
              <Notice tone="good" title={text("generation.done")}>
                <p>{text("generation.doneHint")}</p>
                <div>{quizButton}</div>
              </Notice>
            )}
            <Status generation={generation} />
            <Review key={generationId} generation={generation} />
          </div>
        )}
      </Loaded>
      {isCreatingQuiz && (
        <CreateQuiz
          courseId={courseId}
          items={slots}
          suggestedTitle={title}
          onClose={() => setCreatingQuiz(false)}
        />
      )}
    </>
  );
}

/** How far the job is, and why there are fewer or other questions than expected. */
function Status({ generation }: { readonly generation: Generation }) {
  const { generationId, courseId, job, drafts, wanted, topic, dropped, noModelReason } = generation;
  const stop = useCommand("question-bank.stopGeneration");
  const whyNone = /\b(?:chapters?|ch\.?|sections?) ?\d/i.test(topic) ? "noneChapter" : "noneTopic";
  const flaws = dropped
    .map(({ flaw, count }) => text(`generation.flaw.${flaw}`, { number: count }))
    .join(", ");
  return (
    <>
      {job !== null && (
        <div className="row">
          <div className="grow">
            <JobProgress job={job} label={text("generation.running")} />
          </div>
          <IfOpen>
            <Button
              isPending={stop.isPending}
              onPress={() => void stop.run({ generationId }).catch(() => null)}
            >
              {text("generation.stop")}
            </Button>
          </IfOpen>
        </div>
      )}
      <ErrorNotice error={stop.error} />
      {noModelReason !== null && noModelReason !== "not_set_up" && (
        <Notice tone="warm">
          <p>
            <NoModelReason reason={noModelReason} /> {text("generation.fellBack")}
          </p>
        </Notice>
      )}
      {flaws !== "" && <p className="soft">{text("generation.dropped", { flaws })}</p>}
      {job === null && drafts.length > 0 && drafts.length < wanted && (
        <Notice>
          <p>{text("generation.fewer", { count: drafts.length })}</p>
        </Notice>
      )}
      {job === null && drafts.length === 0 && (
        <EmptyState
          icon="task"
          title={text(wanted === 0 ? "generation.stopped" : "generation.none")}
          {...(wanted > 0 && {
            hint: text(topic === "" ? "generation.noneHint" : `generation.${whyNone}`, { topic }),
          })}
        >
          <PlaceLink href={formPath({ courseId, generationId })} look="primary">
            {text("generation.chooseAgain")}
          </PlaceLink>
        </EmptyState>
      )}
    </>
  );
}
