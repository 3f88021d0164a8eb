/** The settings of peer review. */

import { useState } from "react";
import { numberIn } from "../../../../src/shared/text/typed-number.ts";
import type { Activity } from "../../client/contract.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { CategoryField } from "../../shared/grading/category-field.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import type { Round } from "./round.ts";
import "./messages.ts";

const form = formFor("reviews.setReviewRound", [
  "title",
  "reviewsEach",
  "days",
  "points",
  "categoryId",
  "anonymous",
  "allowsRevision",
  "enabled",
]);

interface RoundDialogProps {
  readonly assignment: Pick<Activity, "activityId" | "courseId" | "title">;
  readonly round: Round | null;
  readonly onClose: () => void;
}

export function RoundDialog({ assignment, round, onClose }: RoundDialogProps) {
  const { activityId: assignmentId, courseId, title } = assignment;
  const [points, setPoints] = useState(String(round?.points ?? 0));
  return (
    <FormDialog
      form={form}
      title={text(round === null ? "peer.setUp" : "peer.settings")}
      draft={`peer-review:${assignmentId}`}
      given={{ assignmentId, version: round?.version ?? 0 }}
      onDone={() => toast(text("peer.saved"))}
      onClose={onClose}
    >
      <TextField
        {...form.field("title")}
        label={text("peer.title")}
        defaultValue={round?.title ?? text("peer.defaultTitle", { title })}
      />
      <NumberField
        {...form.field("reviewsEach")}
        label={text("peer.reviewsEach")}
        defaultValue={String(round?.reviewsEach ?? 3)}
      />
      <NumberField
        {...form.field("days")}
        label={text("peer.days")}
        hint={text("peer.daysHint")}
        defaultValue={String(round?.days ?? 7)}
      />
      <NumberField
        {...form.field("points")}
        label={text("peer.points")}
        hint={text("peer.pointsHint")}
        value={points}
        onChange={setPoints}
      />
      {numberIn(points) > 0 && (
        <CategoryField {...form.field("categoryId")} courseId={courseId} activityId={round?.roundId} />
      )}
      <Checkbox {...form.field("anonymous")} defaultSelected={round?.anonymous ?? true}>
        {text("peer.hideNames")}
      </Checkbox>
      <p className="faint">{text("peer.fileTypes")}</p>
      <Checkbox {...form.field("allowsRevision")} defaultSelected={round?.allowsRevision ?? false}>
        {text("peer.allowsRevision")}
      </Checkbox>
      {round !== null && (
        <Checkbox {...form.field("enabled")} defaultSelected={round.enabled}>
          {text("peer.enabled")}
        </Checkbox>
      )}
    </FormDialog>
  );
}
