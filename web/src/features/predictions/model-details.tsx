/** The tables below a model, closed at first: its figures by group, and its versions. */
import type { ReactNode } from "react";
import { Badge, DateTime } from "../../ui/elements.tsx";
import { Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import {
  basisOf,
  countText,
  decimalText,
  type Model,
  pointsText,
  shareText,
  type Version,
  versionName,
} from "./figures.ts";
import "./messages.ts";

export function GroupFigures({ model: { title, quality, studentsMin } }: { readonly model: Model }) {
  if (quality === null || quality.groups.length === 0) return null;
  const rows = quality.groups.map((group) => ({ ...group, name: `${group.attribute}: ${group.value}` }));
  return (
    <details className="prediction-more">
      <summary>{text("predictions.groups")}</summary>
      <div className="stack">
        <p className="soft prose">{text("predictions.groupsHint", { count: studentsMin })}</p>
        <Table
          caption={text("predictions.groupsCaption", { title })}
          rows={rows}
          keyOf={({ name }) => name}
          columns={[
            { title: text("predictions.column.group"), isLead: true, cell: ({ name }) => name },
            {
              title: text("predictions.column.students"),
              align: "end",
              cell: (row) => countText(row.studentCount),
            },
            { title: text("predictions.column.auc"), align: "end", cell: ({ auc }) => decimalText(auc) },
            {
              title: text("predictions.column.gap"),
              align: "end",
              cell: (row) => pointsText(row.calibrationError),
            },
            {
              title: text("predictions.column.recall"),
              align: "end",
              cell: ({ recall }) => shareText(recall),
            },
          ]}
        />
      </div>
    </details>
  );
}

export function VersionHistory({ model }: { readonly model: Model }) {
  const { title, versions } = model;
  if (versions.length === 0) return null;
  const trained = ({ trainedAt, reason }: Version) =>
    twoLines(<DateTime at={trainedAt} dateOnly />, text(`predictions.reason.${reason}`));
  const data = (version: Version) =>
    twoLines(
      text("predictions.dataSize", basisOf(model, version)),
      <code title={version.dataHash}>{version.dataHash.slice(0, 12)}</code>,
    );
  const status = ({ status, isCompatible, decidedBy }: Version) =>
    twoLines(
      <Badge tone={isCompatible && status === "active" ? "good" : undefined}>
        {text(`predictions.status.${isCompatible ? status : "incompatible"}`)}
      </Badge>,
      status === "active" || status === "rejected" ? decidedBy : null,
    );
  return (
    <details className="prediction-more">
      <summary>{text("predictions.history", { count: versions.length })}</summary>
      <Table
        caption={text("predictions.historyCaption", { title })}
        rows={versions}
        keyOf={({ versionId }) => versionId}
        columns={[
          {
            title: text("predictions.column.version"),
            isLead: true,
            cell: ({ number }) => versionName(number),
          },
          { title: text("predictions.column.status"), cell: status },
          { title: text("predictions.column.trained"), cell: trained },
          { title: text("predictions.column.data"), cell: data },
          { title: text("predictions.column.auc"), align: "end", cell: ({ auc }) => decimalText(auc) },
          {
            title: text("predictions.column.gap"),
            align: "end",
            cell: (row) => pointsText(row.calibrationError),
          },
        ]}
      />
    </details>
  );
}

function twoLines(first: ReactNode, second: ReactNode) {
  return (
    <div>
      <div>{first}</div>
      <div className="faint">{second}</div>
    </div>
  );
}
