/** Who has received a person's records. */
import { useState } from "react";
import { Paged } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, usePages } from "../../client/data.ts";
import { daysText } from "../../shared/dates/day-text.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Badge, EmptyState } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { RecordDisclosure } from "./record-disclosure.tsx";
import { namesText, type Privacy } from "./set-choice.tsx";

type Entry = ReadOutput<"consent.listDisclosures">["items"][number];

export function DisclosuresSection({ privacy }: { readonly privacy: Privacy }) {
  const { person, capacity, observers } = privacy;
  const log = usePages("consent.listDisclosures", { personId: person.personId, limit: 10 });
  return (
    <section className="section" aria-labelledby="disclosures">
      <div className="row row-apart">
        <h2 id="disclosures">{text("privacy.disclosures")}</h2>
        {capacity === "admin" && <RecordDisclosure person={person} />}
      </div>
      <p className="soft prose">
        {text("privacy.disclosuresHint")} {capacity === "self" && text("privacy.disclosuresPrivate")}
      </p>
      {observers.length > 0 && <p>{text("privacy.observers", { names: namesText(observers) })}</p>}
      <Paged of={log}>
        {(entries) =>
          entries.length === 0 ? (
            <EmptyState icon="lock" title={text("privacy.noDisclosures")} />
          ) : (
            <ul className="list">
              {entries.map((entry) => (
                <EntryLine key={entry.disclosureId} entry={entry} privacy={privacy} />
              ))}
            </ul>
          )
        }
      </Paged>
    </section>
  );
}

function recipientText({ kind, recipient }: Entry): string {
  if (recipient !== "") return recipient;
  return text(kind === "observer" || kind === "data_export" ? "privacy.erased" : "privacy.recipientSchool");
}

function EntryLine({ entry, privacy }: { readonly entry: Entry; readonly privacy: Privacy }) {
  const { run } = useCommand("consent.retractDisclosure");
  const [isAsking, setAsking] = useState(false);
  const { disclosureId, kind, records, reason, basis, isRetracted } = entry;
  const facts = [daysText(entry.firstDay, entry.lastDay), basis && text(`privacy.basis.${basis}`), reason];
  return (
    <li>
      <div className="grow privacy-text">
        <p className="item-title">{recipientText(entry)}</p>
        <p className="soft">{kind === "manual" ? records : text(`privacy.kind.${kind}`)}</p>
        <p className="faint">{facts.filter(Boolean).join(" · ")}</p>
      </div>
      {isRetracted && <Badge>{text("privacy.retracted")}</Badge>}
      {privacy.capacity === "admin" && kind === "manual" && !isRetracted && (
        <Button look="quiet" onPress={() => setAsking(true)}>
          {text("privacy.retract")}
        </Button>
      )}
      <ConfirmDialog
        title={text("privacy.retractTitle", { recipient: entry.recipient })}
        isOpen={isAsking}
        onClose={() => setAsking(false)}
        confirmLabel={text("privacy.retract")}
        cancelLabel={text("cancel")}
        onConfirm={async (key) => {
          await run({ personId: privacy.person.personId, disclosureId }, key);
        }}
      >
        <p>{text("privacy.retractText")}</p>
      </ConfirmDialog>
    </li>
  );
}
