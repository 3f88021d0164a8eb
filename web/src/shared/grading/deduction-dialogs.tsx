/** Add a deduction, or change one. If it's in use, people first see what happens to each grade. */
import { useState } from "react";
import { Paged } from "../../app/frame/loaded.tsx";
import type { Deduction, ReadInput } from "../../client/contract.ts";
import { queryClient, readQuery, refresh, runCommand, usePages } from "../../client/data.ts";
import { forgetDraft } from "../../client/drafts.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { notSent } from "../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../ui/forms/form-for.ts";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { FormDialog } from "../form-dialog.tsx";
import { pointsText } from "./points-text.ts";
import "./grading-messages.ts";
import "./team-messages.ts";

const form = formFor("assignments.addDeduction", ["points", "title"]);
type Values = ValuesOf<typeof form>;

function Fields({ deduction }: { readonly deduction?: Deduction }) {
  return (
    <>
      <NumberField
        {...form.field("points")}
        label={text("deduction.field.points")}
        defaultValue={String(deduction?.points ?? "")}
        autoFocus
      />
      <TextField
        {...form.field("title")}
        label={text("deduction.field.title")}
        hint={text("deduction.titleHint")}
        defaultValue={deduction?.title ?? ""}
        autoComplete="off"
      />
    </>
  );
}

interface AddDeductionProps {
  readonly part: ReadInput<"assignments.listDeductions">;
  readonly onAdded: (deductionId: string) => void;
  readonly onClose: () => void;
}

export function AddDeduction({ part, onAdded, onClose }: AddDeductionProps) {
  return (
    <FormDialog
      form={form}
      given={part}
      title={text("deduction.add")}
      submitLabel={text("deduction.addAndApply")}
      draft={`deduction:${part.activityId}:${part.partId ?? ""}`}
      onDone={({ deductionId }) => onAdded(deductionId)}
      onClose={onClose}
    >
      <Fields />
    </FormDialog>
  );
}

interface ChangeDeductionProps {
  readonly deduction: Deduction;
  readonly onClose: () => void;
}

export function ChangeDeduction({ deduction, onClose }: ChangeDeductionProps) {
  const { deductionId, version, isUsed } = deduction;
  const [change, setChange] = useState<Values | "delete" | null>(null);
  const draft = `deduction:${deductionId}`;

  async function save(next: Values | "delete", uses: number, key: string) {
    const seen = { deductionId, version, uses };
    if (next === "delete") await runCommand("assignments.deleteDeduction", seen, key);
    else await runCommand("assignments.updateDeduction", { ...seen, ...next }, key);
    forgetDraft(draft);
    toast(text(next === "delete" ? "deduction.deleted" : "deduction.saved"));
  }

  if (change !== null)
    return (
      <Preview
        deduction={deduction}
        change={change}
        onConfirm={(uses, key) => save(change, uses, key)}
        onClose={onClose}
      />
    );
  return (
    <FormDialog
      form={form}
      title={text("deduction.change")}
      submitLabel={text(isUsed ? "deduction.preview" : "save")}
      draft={draft}
      version={version}
      onSubmit={async (values, key) => {
        if (!isUsed) return save(values, 0, key);
        const preview = await queryClient.fetchQuery({
          ...readQuery("assignments.previewDeduction", { deductionId, points: values.points }),
          staleTime: 0,
        });
        // Saving shows the released grades and asks, so a preview of the same grades would ask twice.
        if (preview.moves > 0 && preview.releasedMoves === preview.moves)
          return save(values, preview.uses, key);
        setChange(values);
        return notSent;
      }}
      onClose={onClose}
    >
      <Fields deduction={deduction} />
      <div>
        <Button onPress={() => setChange("delete")}>{text("deduction.delete")}</Button>
      </div>
    </FormDialog>
  );
}

interface PreviewProps extends ChangeDeductionProps {
  readonly change: Values | "delete";
  readonly onConfirm: (uses: number, key: string) => Promise<void>;
}

function Preview({ deduction: { deductionId, title, isUsed }, change, onConfirm, onClose }: PreviewProps) {
  const isDeleting = change === "delete";
  const input = { deductionId, points: isDeleting ? 0 : change.points };
  const preview = usePages("assignments.previewDeduction", input, { enabled: isUsed });
  const head = preview.data?.pages[0];
  return (
    <ConfirmDialog
      title={text(isDeleting ? "deduction.deleteTitle" : "deduction.changeTitle", { title })}
      isOpen
      isDanger={isDeleting}
      confirmLabel={text(isDeleting ? "deduction.delete" : "rubric.apply")}
      cancelLabel={text("cancel")}
      onConfirm={(key) =>
        onConfirm(head?.uses ?? 0, key).catch(async (error: unknown) => {
          // Someone may have graded since, so the preview is outdated.
          await refresh();
          throw error;
        })
      }
      onClose={onClose}
    >
      {!isUsed && <p>{text("deduction.uses", { count: 0 })}</p>}
      {head && (
        <p>
          {text("deduction.uses", { count: head.uses })} {text("deduction.moves", { count: head.moves })}
        </p>
      )}
      {head && head.releasedMoves > 0 && (
        <Notice tone="warm" title={text("rubric.releasedMoves", { count: head.releasedMoves })} />
      )}
      {isUsed && (
        <div className="deduction-preview">
          <Paged of={preview}>
            {(rows) =>
              rows.length > 0 && (
                <Table
                  caption={text("rubric.previewTitle")}
                  rows={rows}
                  keyOf={({ paperId }) => paperId}
                  columns={[
                    { title: text("grading.student"), isLead: true, cell: ({ name }) => name },
                    {
                      title: text("rubric.before"),
                      align: "end",
                      cell: (row) => pointsText(row.pointsBefore),
                    },
                    { title: text("rubric.after"), align: "end", cell: (row) => pointsText(row.points) },
                  ]}
                />
              )
            }
          </Paged>
        </div>
      )}
    </ConfirmDialog>
  );
}
