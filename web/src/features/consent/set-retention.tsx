/** How long the school keeps each kind of record. A shorter period is previewed and confirmed. */
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { read } from "../../client/client.ts";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Badge, dateTimeText } from "../../ui/elements.tsx";
import { formFor, type ValuesOf } from "../../ui/forms/form-for.ts";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { labelOf, text } from "../../ui/text.ts";
import { reasonOf, toast } from "../../ui/toast.tsx";

const form = formFor("consent.setRetention", ["days"]);

type Period = ReadOutput<"consent.listRetentionPeriods">["periods"][number];
type Preview = ReadOutput<"consent.previewRetention"> & { readonly days: number };

export function RetentionSection() {
  return (
    <section className="section" aria-labelledby="retention">
      <h2 id="retention">{text("privacy.retention")}</h2>
      <p className="soft prose">{text("privacy.retentionHint")}</p>
      <Loaded of={useRead("consent.listRetentionPeriods", {})}>
        {({ periods }) => (
          <ul className="list">
            {periods.map((period) => (
              <PeriodLine key={period.kind} period={period} />
            ))}
          </ul>
        )}
      </Loaded>
    </section>
  );
}

function lossText({ count, isCapped, startsAt }: Preview): string {
  const day = dateTimeText(startsAt, true);
  if (count === 0) return text("privacy.shortenNone");
  return isCapped
    ? text("privacy.shortenMany", { total: count, day })
    : text("privacy.shortenCount", { count, day });
}

function PeriodLine({ period }: { readonly period: Period }) {
  const { run } = useCommand("consent.setRetention");
  const [isEditing, setEditing] = useState(false);
  const [preview, setPreview] = useState<Preview | null>(null);
  const { kind, days, daysMin, daysMax, startsAt, currentDays } = period;
  const title = labelOf(`retention.${kind}`);

  async function save(input: { days: number | null; confirmCount?: number }, key?: string) {
    await run({ kind, ...input }, key);
    toast(text("privacy.periodSaved"));
  }

  async function check({ days: wanted }: ValuesOf<typeof form>, key: string) {
    if (wanted === null) return save({ days: null }, key);
    const found = await read("consent.previewRetention", { kind, days: wanted });
    if (found.isShorter) setPreview({ ...found, days: wanted });
    else await save({ days: wanted }, key);
  }

  return (
    <li>
      <div className="grow stack-tight">
        <div className="row">
          <p className="item-title">{title}</p>
          <Badge>{days === null ? text("privacy.noLimit") : text("privacy.days", { count: days })}</Badge>
          {startsAt !== null && (
            <Badge tone="warm">{text("privacy.starts", { when: dateTimeText(startsAt) })}</Badge>
          )}
        </div>
        <p className="faint">{labelOf(`retention.${kind}.hint`)}</p>
      </div>
      {startsAt !== null && (
        <Button onPress={() => void save({ days: currentDays }).catch((error) => toast(reasonOf(error)))}>
          {text("privacy.takeBack")}
        </Button>
      )}
      <Button aria-label={text("privacy.changeOf", { kind: title })} onPress={() => setEditing(true)}>
        {text("privacy.change")}
      </Button>
      {isEditing && (
        <FormDialog
          form={form}
          title={title}
          submitLabel={text("privacy.preview")}
          draft={`retention ${kind}`}
          onSubmit={check}
          onClose={() => setEditing(false)}
        >
          <NumberField
            {...form.field("days")}
            label={text("privacy.keepDays")}
            hint={
              daysMax === null
                ? text("privacy.keepDaysOpenHint", { min: daysMin })
                : text("privacy.keepDaysHint", { min: daysMin, max: daysMax })
            }
            defaultValue={String(days ?? "")}
            min={daysMin}
            {...(daysMax !== null && { max: daysMax, isRequired: true })}
            autoFocus
          />
        </FormDialog>
      )}
      {preview !== null && !isEditing && (
        <ConfirmDialog
          title={text("privacy.shortenTitle", { kind: title })}
          isOpen
          onClose={() => setPreview(null)}
          confirmLabel={text("privacy.shorten")}
          cancelLabel={text("cancel")}
          isDanger
          onConfirm={(key) => save({ days: preview.days, confirmCount: preview.count }, key)}
        >
          <p>{lossText(preview)}</p>
          <p>{text("privacy.shortenLater", { count: preview.days })}</p>
        </ConfirmDialog>
      )}
    </li>
  );
}
