/** Goes back to a version that was used before, or to the built-in one. */
import { useState } from "react";
import { useCommand } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { type Model, versionName } from "./figures.ts";
import "./messages.ts";

const shipped = "shipped";

export function RollBackButton({ model }: { readonly model: Model }) {
  const { run } = useCommand("predictions.rollBackModel");
  const [chosen, setChosen] = useState<string | null>(null);
  const options = [
    ...model.versions
      .filter(({ status, isCompatible }) => status === "retired" && isCompatible)
      .sort((a, b) => (b.decidedAt ?? 0) - (a.decidedAt ?? 0))
      .map(({ versionId, number }) => ({ value: versionId, label: versionName(number) })),
    ...(model.activeVersionId === null ? [] : [{ value: shipped, label: versionName(null) }]),
  ];
  const [previous] = options;
  if (previous === undefined) return null;
  return (
    <>
      <Button onPress={() => setChosen(previous.value)}>{text("predictions.rollBack")}</Button>
      <ConfirmDialog
        title={text("predictions.rollBackTitle", { title: model.title })}
        isOpen={chosen !== null}
        onClose={() => setChosen(null)}
        confirmLabel={text("predictions.rollBack")}
        cancelLabel={text("cancel")}
        onConfirm={async (key) => {
          await run(
            { model: model.model, ...(chosen !== null && chosen !== shipped && { versionId: chosen }) },
            key,
          );
          toast(text("predictions.rolledBack"));
        }}
      >
        <div className="stack">
          <Select
            label={text("predictions.rollBackTo")}
            options={options}
            value={chosen ?? previous.value}
            onChange={setChosen}
          />
          <p>{text("predictions.rollBackText")}</p>
        </div>
      </ConfirmDialog>
    </>
  );
}
