/** A quiz as a student could get it, for people who teach. */
import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadInput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { EmptyState, PageHead } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { ItemInput } from "../../question-bank/inputs/item-input.tsx";
import type { ItemImage, ItemResponse } from "../../question-bank/item-types.ts";
import { BackToQuiz, Feedback, type Question, QuestionCard } from "./attempt-elements.tsx";

export function PreviewPage() {
  const params = useParams({ from: "/frame/column/courses/$courseId/quizzes/$quizId/preview" });
  const [seed, setSeed] = useState(1);
  const draw = { quizId: params.quizId, seed };
  const preview = useRead("quizzes.previewQuiz", draw);
  return (
    <>
      <PageHead
        title={text("take.preview")}
        path={<BackToQuiz {...params} />}
        actions={
          <Button icon="again" onPress={() => setSeed(seed + 1)}>
            {text("take.drawAgain")}
          </Button>
        }
      />
      <Loaded of={preview}>
        {({ title, questions, images }) => (
          <div key={JSON.stringify(questions)} className="stack take-column" data-unkept="">
            <Notice title={title}>
              <p>{text("take.previewHint")}</p>
            </Notice>
            {questions.length === 0 && <EmptyState icon="task" title={text("take.previewEmpty")} />}
            {questions.map((question) => (
              <Trial key={question.position} draw={draw} question={question} images={images} />
            ))}
          </div>
        )}
      </Loaded>
    </>
  );
}

interface TrialProps {
  readonly draw: ReadInput<"quizzes.previewQuiz">;
  readonly question: Question;
  readonly images: readonly ItemImage[];
}

function Trial({ draw, question, images }: TrialProps) {
  const [{ response, isChecked }, setTrial] = useState({
    response: null as ItemResponse | null,
    isChecked: false,
  });
  const input = {
    ...draw,
    position: question.position,
    response: isChecked && !question.isGradedByHand ? (response ?? undefined) : undefined,
  };
  const checked = useRead("quizzes.checkPreview", input, { enabled: isChecked, live: false });
  const result = isChecked ? checked.data : undefined;
  return (
    <QuestionCard question={question}>
      <ItemInput
        item={question.item}
        images={[...(result?.images ?? []), ...images]}
        response={response}
        score={result?.score}
        onChange={(next) => setTrial({ response: next, isChecked: false })}
      />
      <div className="stack-tight">
        <div>
          <Button onPress={() => setTrial({ response, isChecked: true })}>{text("take.check")}</Button>
        </div>
        <ErrorNotice error={checked.error} />
        <div role="status">
          {result && <Feedback question={question} result={result} images={[...result.images, ...images]} />}
        </div>
      </div>
    </QuestionCard>
  );
}
