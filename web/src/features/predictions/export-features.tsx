/** Exports of a model's features, for research or for the school's own training. */
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { read } from "../../client/client.ts";
import type { ReadOutput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { JobProgress } from "../../shared/job.tsx";
import { Button } from "../../ui/button.tsx";
import { Badge, dateTimeText } from "../../ui/elements.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { countText, type Model } from "./figures.ts";
import "./messages.ts";

const form = formFor("predictions.exportFeatures", ["model", "kind", "purpose"]);

type FeatureExport = ReadOutput<"predictions.listFeatureExports">["exports"][number];

export function ExportsSection({ models }: { readonly models: readonly Model[] }) {
  const list = useRead("predictions.listFeatureExports", {});
  const [isOpen, setOpen] = useState(false);
  return (
    <section className="section" aria-labelledby="exports">
      <h2 id="exports">{text("predictions.exports.title")}</h2>
      <Loaded of={list}>
        {({ exports, consentCount, groupSizeMin }) => (
          <>
            <p className="soft prose">{text("predictions.exports.lead", { count: groupSizeMin })}</p>
            <div>
              <Button onPress={() => setOpen(true)}>{text("predictions.exports.new")}</Button>
            </div>
            {exports.length > 0 && (
              <ul className="list">
                {exports.map((each) => (
                  <ExportLine
                    key={each.exportId}
                    of={each}
                    title={models.find(({ model }) => model === each.model)?.title ?? each.model}
                  />
                ))}
              </ul>
            )}
            {isOpen && (
              <ExportDialog models={models} consentCount={consentCount} onClose={() => setOpen(false)} />
            )}
          </>
        )}
      </Loaded>
    </section>
  );
}

function ExportLine({ of: made, title }: { readonly of: FeatureExport; readonly title: string }) {
  const [error, setError] = useState<unknown>(null);
  const { exportId, state, rowCount, suppressedCount } = made;
  const facts = [
    title,
    text(`predictions.exports.kind.${made.kind}`),
    made.createdBy,
    dateTimeText(made.createdAt),
    rowCount > 0 &&
      text("predictions.exports.size", { rows: countText(rowCount), students: countText(made.studentCount) }),
    made.isSample && text("predictions.exports.sample"),
    suppressedCount > 0 && text("predictions.exports.suppressed", { rows: countText(suppressedCount) }),
  ];
  const download = () =>
    read("predictions.downloadFeatures", { exportId }).then(
      ({ url, fileName }) =>
        Object.assign(document.createElement("a"), { href: url, download: fileName }).click(),
      setError,
    );
  return (
    <li>
      <div className="prediction-line stack-tight">
        <p>{made.purpose}</p>
        <p className="faint">{facts.filter(Boolean).join(" · ")}</p>
        {state === "working" && <JobProgress job={made.job} label={text("predictions.exports.working")} />}
        <ErrorNotice error={error} />
      </div>
      {state === "ready" && made.isOwn ? (
        <Button icon="download" onPress={() => void download()}>
          {text("predictions.exports.download")}
        </Button>
      ) : (
        state !== "working" && <Badge>{text(`predictions.exports.state.${state}`)}</Badge>
      )}
    </li>
  );
}

interface ExportDialogProps {
  readonly models: readonly Model[];
  readonly consentCount: number;
  readonly onClose: () => void;
}

function ExportDialog({ models, consentCount, onClose }: ExportDialogProps) {
  const [kind, setKind] = useState<FeatureExport["kind"]>("research");
  return (
    <FormDialog
      form={form}
      title={text("predictions.exports.new")}
      submitLabel={text("predictions.exports.new")}
      draft="export-features"
      onClose={onClose}
      given={{}}
    >
      <Select
        {...form.field("model")}
        label={text("predictions.exports.model")}
        options={models.map(({ model: value, title }) => ({ value, label: title }))}
      />
      <div className="stack-tight">
        <Select
          {...form.choice("kind", (value) => text(`predictions.exports.kind.${value}`))}
          label={text("predictions.exports.kind")}
          value={kind}
          onChange={setKind}
        />
        <p className="field-hint" role="status">
          {text(`predictions.exports.hint.${kind}`, { count: consentCount })}
        </p>
      </div>
      <TextField
        {...form.field("purpose")}
        label={text("predictions.exports.purpose")}
        hint={text("predictions.exports.purposeHint")}
      />
    </FormDialog>
  );
}
