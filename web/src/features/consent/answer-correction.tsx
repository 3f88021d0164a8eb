/** The school's answer to a request for a correction, and what people can do if it's no. */
import { useState } from "react";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";

const answerForm = formFor("consent.answerCorrection", ["answer"]);
const statementForm = formFor("consent.setCorrectionStatement", ["statement"]);

export type Correction = ReadOutput<"consent.listCorrections">["items"][number];

const decisions = ["corrected", "declined"] as const;

export function AnswerCorrection({ correction }: { readonly correction: Correction }) {
  const [isOpen, setOpen] = useState(false);
  const [decision, setDecision] = useState<(typeof decisions)[number]>("corrected");
  const { correctionId, person, state } = correction;
  return (
    <>
      <Button onPress={() => setOpen(true)}>{text("privacy.answer")}</Button>
      {isOpen && (
        <FormDialog
          form={answerForm}
          title={text(state === "hearing" ? "privacy.answerHearingTitle" : "privacy.answerTitle", person)}
          submitLabel={text("privacy.answerSend")}
          draft={`answer-correction ${correctionId}`}
          given={{ correctionId, isCorrected: decision === "corrected" }}
          onDone={() => toast(text("privacy.answered"))}
          onClose={() => setOpen(false)}
        >
          <p className="soft">{text("privacy.answerText")}</p>
          <Select
            label={text("privacy.decision")}
            options={decisions.map((value) => ({ value, label: text(`privacy.state.${value}`) }))}
            value={decision}
            onChange={setDecision}
          />
          <TextField {...answerForm.field("answer")} label={text("privacy.answerLabel")} rows={4} />
        </FormDialog>
      )}
    </>
  );
}

export function ContestCorrection({ correction }: { readonly correction: Correction }) {
  const hearing = useCommand("consent.requestHearing");
  const [open, setOpen] = useState<"hearing" | "statement" | null>(null);
  const { correctionId, state } = correction;
  const statementTitle = text(
    correction.statement === null ? "privacy.addStatement" : "privacy.editStatement",
  );
  return (
    <div className="row">
      {state === "declined" && <Button onPress={() => setOpen("hearing")}>{text("privacy.hearing")}</Button>}
      <Button onPress={() => setOpen("statement")}>{statementTitle}</Button>
      <ConfirmDialog
        title={text("privacy.hearingTitle")}
        isOpen={open === "hearing"}
        onClose={() => setOpen(null)}
        confirmLabel={text("privacy.hearing")}
        cancelLabel={text("cancel")}
        onConfirm={async (key) => {
          await hearing.run({ correctionId }, key);
        }}
      >
        <p>{text("privacy.hearingText")}</p>
      </ConfirmDialog>
      {open === "statement" && (
        <FormDialog
          form={statementForm}
          title={statementTitle}
          draft={`correction-statement ${correctionId}`}
          given={{ correctionId }}
          onClose={() => setOpen(null)}
        >
          <TextField
            {...statementForm.field("statement")}
            label={text("privacy.statement")}
            hint={text("privacy.statementHint")}
            defaultValue={correction.statement ?? ""}
            rows={5}
            autoFocus
          />
        </FormDialog>
      )}
    </div>
  );
}
