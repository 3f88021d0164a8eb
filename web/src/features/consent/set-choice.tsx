/** A switch for each use of a person's data. */
import { useState } from "react";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { dayText } from "../../shared/dates/day-text.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { dateTimeText } from "../../ui/elements.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { Notice } from "../../ui/notice.tsx";
import { Switch } from "../../ui/switch.tsx";
import { locale, text } from "../../ui/text.ts";
import { reasonOf, toast } from "../../ui/toast.tsx";
import { ChoiceHistory } from "./list-choice-history.tsx";

const form = formFor("consent.setChoice", ["note"]);

export type Privacy = ReadOutput<"consent.getChoices">;
type Choice = Privacy["choices"][number];

export function namesText(people: readonly { readonly name: string }[]): string {
  return new Intl.ListFormat(locale).format(people.map(({ name }) => name));
}

export function ChoicesSection({ privacy }: { readonly privacy: Privacy }) {
  const { person, capacity, adultOn, guardians, choices } = privacy;
  return (
    <section className="section" aria-labelledby="choices">
      <h2 id="choices">{text("privacy.choices")}</h2>
      {adultOn !== null && capacity !== "admin" && (
        <Notice>
          <p>
            {text(capacity === "self" ? "privacy.minorOwn" : "privacy.minorOf", {
              name: person.name,
              day: dayText(adultOn),
            })}
          </p>
          <p>{guardiansText(guardians)}</p>
        </Notice>
      )}
      <ul className="list">
        {choices.map((choice) => (
          <ChoiceLine key={choice.purpose} choice={choice} privacy={privacy} />
        ))}
      </ul>
      <ChoiceHistory personId={person.personId} />
    </section>
  );
}

export function guardiansText(guardians: Privacy["guardians"]): string {
  return guardians.length === 0
    ? text("privacy.noGuardians")
    : text("privacy.guardiansAre", { names: namesText(guardians) });
}

function stateText({ isGiven, basis, since }: Choice): string {
  if (basis === "needs_guardian") return text("privacy.needsGuardian");
  if (basis === "default") return text(isGiven ? "privacy.allowedByDefault" : "privacy.refusedByDefault");
  if (since === null) return text(isGiven ? "privacy.allowed" : "privacy.refused");
  return text(isGiven ? "privacy.allowedSince" : "privacy.refusedSince", { day: dateTimeText(since, true) });
}

function ChoiceLine({ choice, privacy }: { readonly choice: Choice; readonly privacy: Privacy }) {
  const { run } = useCommand("consent.setChoice");
  const [isAsking, setAsking] = useState(false);
  const { purpose, isGiven } = choice;
  const { person, capacity } = privacy;
  const title = text(`privacy.purpose.${purpose}`);
  const isOwnAsMinor = capacity === "self" && privacy.adultOn !== null;

  async function choose(wanted: boolean, more: { note?: string } = {}, key?: string) {
    await run({ personId: person.personId, purpose, isGiven: wanted, ...more }, key);
    toast(text(wanted ? "privacy.given" : "privacy.withdrawn", { purpose: title }));
  }

  async function change(wanted: boolean) {
    if (capacity === "admin" || isOwnAsMinor) setAsking(true);
    else await choose(wanted).catch((error: unknown) => toast(reasonOf(error)));
  }

  const close = () => setAsking(false);
  return (
    <li className="privacy-choice">
      <div className="grow stack-tight">
        <p className="item-title">{title}</p>
        <p className="soft prose">
          {text(`privacy.purpose.${purpose}.hint`)}{" "}
          {purpose === "hosted_models" && <Hosts privacy={privacy} />}
        </p>
        <p className="faint">{stateText(choice)}</p>
      </div>
      {(isGiven || !isOwnAsMinor) && (
        <Switch label={title} tooltip={stateText(choice)} isOn={isGiven} onChange={change} />
      )}
      {isAsking && isOwnAsMinor && (
        <ConfirmDialog
          title={text("privacy.minorWithdrawTitle", { purpose: title })}
          isOpen
          onClose={close}
          confirmLabel={text("privacy.turnOff")}
          cancelLabel={text("cancel")}
          onConfirm={(key) => choose(false, {}, key)}
        >
          <p>{text("privacy.minorWithdrawText")}</p>
        </ConfirmDialog>
      )}
      {isAsking && capacity === "admin" && (
        <FormDialog
          form={form}
          title={text(isGiven ? "privacy.recordWithdrawnTitle" : "privacy.recordGivenTitle", {
            purpose: title,
          })}
          submitLabel={text("privacy.recordChoice")}
          draft={`record-choice ${person.personId} ${purpose}`}
          onSubmit={(values, key) => choose(!isGiven, values, key)}
          onClose={close}
        >
          <TextField
            {...form.field("note")}
            label={text("privacy.recordNote")}
            hint={text("privacy.recordNoteHint", person)}
            autoFocus
          />
        </FormDialog>
      )}
    </li>
  );
}

/** Names the hosts that would get the person's text, because people need to know that to decide about consent. */
function Hosts({ privacy }: { readonly privacy: Privacy }) {
  const school = useRead("language-models.getConsent", {}).data;
  if (school === undefined) return null;
  if (school.hosts.length === 0) return text("privacy.noHosts");
  const hasNoModels = privacy.choices.some(
    ({ purpose, isGiven }) => purpose === "language_models" && !isGiven,
  );
  return (
    <>
      {text("privacy.hosts", { hosts: new Intl.ListFormat(locale).format(school.hosts) })}{" "}
      {school.keepsText && text("privacy.keepsText")} {hasNoModels && text("privacy.needsModels")}
    </>
  );
}
