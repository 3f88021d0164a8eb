/** The version that runs in shadow, next to the one in use, for an admin to approve or reject. */
import { useState } from "react";
import { useCommand } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Badge } from "../../ui/elements.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { basisOf, decimalText, type Model, pointsText, versionName } from "./figures.ts";
import "./messages.ts";

const tones = { better: "good", similar: undefined, worse: "danger" } as const;

export function CandidateCard({
  model,
  isRecommended,
}: {
  readonly model: Model;
  readonly isRecommended: boolean;
}) {
  const [dialog, setDialog] = useState<"approve" | "reject" | null>(null);
  const approve = useCommand("predictions.approveVersion");
  const reject = useCommand("predictions.rejectVersion");
  const { comparison, title } = model;
  const version = model.versions.find(({ status }) => status === "shadow");
  if (comparison === null || version === undefined) return null;
  const { versionId, number } = version;
  const { verdict, testedOn, candidate, baseline, baselineNumber } = comparison;
  const common = { onClose: () => setDialog(null), cancelLabel: text("cancel") };
  return (
    <div className="card stack prediction-candidate">
      <div className="row">
        <h3>{text("predictions.candidate.title", { number })}</h3>
        <Badge tone={tones[verdict]}>{text(`predictions.verdict.${verdict}`)}</Badge>
      </div>
      <p className="soft prose">
        {text("predictions.candidate.lead")}{" "}
        {text(`predictions.testedOn.${testedOn}`, basisOf(model, candidate))}
      </p>
      <Table
        caption={`${title}: ${text("predictions.candidate.title", { number })}`}
        rows={[
          { name: versionName(number), ...candidate },
          { name: versionName(baselineNumber), ...baseline },
        ]}
        keyOf={({ name }) => name}
        columns={[
          { title: text("predictions.column.version"), isLead: true, cell: ({ name }) => name },
          { title: text("predictions.column.auc"), align: "end", cell: ({ auc }) => decimalText(auc) },
          {
            title: text("predictions.column.gap"),
            align: "end",
            cell: (row) => pointsText(row.calibrationError),
          },
          {
            title: text("predictions.column.logLoss"),
            align: "end",
            cell: ({ logLoss }) => decimalText(logLoss),
          },
        ]}
      />
      <div className="row">
        <Button look={isRecommended ? "primary" : "plain"} onPress={() => setDialog("approve")}>
          {text("predictions.approve", { number })}
        </Button>
        <Button look="quiet" onPress={() => setDialog("reject")}>
          {text("predictions.reject")}
        </Button>
      </div>
      <ConfirmDialog
        {...common}
        isOpen={dialog === "approve"}
        title={text("predictions.approveTitle", { number, title })}
        confirmLabel={text("predictions.approve", { number })}
        onConfirm={async (key) => {
          await approve.run({ versionId }, key);
          toast(text("predictions.approved", { number }));
        }}
      >
        {verdict === "worse" && <Notice tone="warm" title={text("predictions.approveWorse")} />}
        <p>{text("predictions.approveText")}</p>
      </ConfirmDialog>
      <ConfirmDialog
        {...common}
        isOpen={dialog === "reject"}
        isDanger
        title={text("predictions.rejectTitle", { number })}
        confirmLabel={text("predictions.reject")}
        onConfirm={async (key) => {
          await reject.run({ versionId }, key);
          toast(text("predictions.rejected", { number }));
        }}
      >
        <p>{text("predictions.rejectText")}</p>
      </ConfirmDialog>
    </div>
  );
}
