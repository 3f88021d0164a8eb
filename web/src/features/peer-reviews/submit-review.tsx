/** The rubric and comment of a review. The browser keeps them until they're submitted. */
import { useRouter } from "@tanstack/react-router";
import { useCommand, useRead } from "../../client/data.ts";
import { levelsInput } from "../../shared/grading/chosen-levels.ts";
import { useGradeDraft } from "../../shared/grading/grade-draft.ts";
import { RubricLevels } from "../../shared/grading/rubric-levels.tsx";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { PlainForm } from "../../ui/forms/plain-form.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { idOfTarget } from "../assignments/annotations/annotation.ts";
import { useUnsentChanges } from "../assignments/annotations/unsent-changes.ts";
import { type Review, roundPath } from "./round.ts";
import "./messages.ts";

const form = formFor("reviews.submitReview", ["comment"]);

const empty = { points: "", levels: {}, deductionIds: [], feedback: "", reason: "", version: 1, attempt: 1 };

export function ReviewForm({
  courseId,
  review: { reviewId, round },
}: {
  readonly courseId: string;
  readonly review: Review;
}) {
  const router = useRouter();
  const { run } = useCommand("reviews.submitReview");
  const rubric = useRead("assignments.getRubric", { assignmentId: round.assignmentId }).data?.rubric;
  const { draft, change, settle } = useGradeDraft(reviewId, empty);
  // A submitted review takes no more notes.
  const isSendingNotes = useUnsentChanges().changes.some(
    (each) => idOfTarget(each) === reviewId && each.problem === null,
  );

  async function submit(key: string) {
    const levels = levelsInput(rubric?.criteria ?? [], draft.levels);
    await run({ reviewId, comment: draft.feedback, levels }, key);
    settle();
    toast(text("peer.sent"));
    router.history.push(roundPath(courseId, round.roundId));
  }

  return (
    <PlainForm onSubmit={submit}>
      {({ isPending }) => (
        <>
          {rubric && (
            <RubricLevels
              rubric={rubric}
              chosen={draft.levels}
              isRequired
              onChange={(levels) => change({ levels })}
            />
          )}
          <TextField
            {...form.field("comment")}
            label={text("peer.comment")}
            hint={text("peer.commentHint")}
            rows={5}
            value={draft.feedback}
            onChange={(feedback) => change({ feedback })}
            isRequired
          />
          <p className="faint">{text(round.anonymous ? "peer.finalAnonymous" : "peer.finalNamed")}</p>
          <Button type="submit" look="primary" isPending={isPending} isDisabled={isSendingNotes}>
            {text("peer.submit")}
          </Button>
        </>
      )}
    </PlainForm>
  );
}
