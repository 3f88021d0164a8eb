/** The settings of peer review. */
import { numberIn } from "../../../../src/base/typed-number.ts";
import type { Assignment } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import type { Round } from "./round.ts";
import "./messages.ts";

interface RoundDialogProps {
  readonly assignment: Assignment;
  readonly round: Round | null;
  readonly onClose: () => void;
}

export function RoundDialog({ assignment: { assignmentId, title }, round, onClose }: RoundDialogProps) {
  const { run } = useCommand("reviews.setReviewRound");

  async function save(fields: Readonly<Record<string, string>>, key: string) {
    const settings = {
      title: fields.title ?? "",
      reviewsEach: numberIn(fields.reviewsEach ?? ""),
      days: numberIn(fields.days ?? ""),
      points: numberIn(fields.points ?? ""),
      anonymous: fields.anonymous !== undefined,
      enabled: round === null || fields.enabled !== undefined,
    };
    await run({ assignmentId, version: round?.version ?? 0, ...settings }, key);
    toast(text("peer.saved"));
  }

  return (
    <FormDialog
      title={text(round === null ? "peer.setUp" : "peer.settings")}
      draft={`peer-review:${assignmentId}`}
      onSubmit={save}
      onClose={onClose}
    >
      <TextField
        label={text("peer.title")}
        name="title"
        maxLength={250}
        defaultValue={round?.title ?? text("peer.defaultTitle", { title })}
        isRequired
      />
      <NumberField
        label={text("peer.reviewsEach")}
        name="reviewsEach"
        min={1}
        max={10}
        defaultValue={String(round?.reviewsEach ?? 3)}
        isRequired
      />
      <NumberField
        label={text("peer.days")}
        hint={text("peer.daysHint")}
        name="days"
        min={1}
        max={60}
        defaultValue={String(round?.days ?? 7)}
        isRequired
      />
      <NumberField
        label={text("peer.points")}
        hint={text("peer.pointsHint")}
        name="points"
        min={0}
        step={0.01}
        defaultValue={String(round?.points ?? 0)}
        isRequired
      />
      <Checkbox name="anonymous" defaultSelected={round?.anonymous ?? true}>
        {text("peer.hideNames")}
      </Checkbox>
      <p className="faint">{text("peer.fileTypes")}</p>
      {round !== null && (
        <Checkbox name="enabled" defaultSelected={round.enabled}>
          {text("peer.enabled")}
        </Checkbox>
      )}
    </FormDialog>
  );
}
