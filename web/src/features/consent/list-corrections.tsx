/** Requests to correct a record: making one, and following it. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Paged } from "../../app/frame/loaded.tsx";
import { usePages } from "../../client/data.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { Button } from "../../ui/button.tsx";
import { Badge, dateTimeText } from "../../ui/elements.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { AnswerCorrection, ContestCorrection, type Correction } from "./answer-correction.tsx";
import type { Privacy } from "./set-choice.tsx";

const form = formFor("consent.requestCorrection", ["record", "reason"]);

export function CorrectionsSection({ privacy }: { readonly privacy: Privacy }) {
  const { personId } = privacy.person;
  const requests = usePages("consent.listCorrections", { personId, limit: 10 });
  const [isOpen, setOpen] = useState(false);
  return (
    <section className="section" aria-labelledby="corrections">
      <div className="row row-apart">
        <h2 id="corrections">{text("privacy.corrections")}</h2>
        <Button onPress={() => setOpen(true)}>{text("privacy.request")}</Button>
      </div>
      <p className="soft prose">{text("privacy.correctionsHint")}</p>
      <Paged of={requests}>
        {(items) =>
          items.length > 0 && (
            <Corrections items={items} view={privacy.capacity === "admin" ? "admin" : "own"} />
          )
        }
      </Paged>
      {isOpen && (
        <FormDialog
          form={form}
          title={text("privacy.request")}
          submitLabel={text("privacy.requestSend")}
          draft={`request-correction ${personId}`}
          given={{ personId }}
          onDone={() => toast(text("privacy.requested"))}
          onClose={() => setOpen(false)}
        >
          <TextField
            {...form.field("record")}
            label={text("privacy.requestRecord")}
            hint={text("privacy.requestRecordHint")}
            autoFocus
          />
          <TextField {...form.field("reason")} label={text("privacy.requestReason")} rows={4} />
        </FormDialog>
      )}
    </section>
  );
}

const tones = {
  open: "warm",
  hearing: "warm",
  corrected: "good",
  declined: undefined,
  upheld: undefined,
} as const;

interface CorrectionsProps {
  readonly items: readonly Correction[];
  /** `queue` is for admins too, and names the person of each request. */
  readonly view: "own" | "admin" | "queue";
}

export function Corrections({ items, view }: CorrectionsProps) {
  return (
    <ul className="list">
      {items.map((correction) => {
        const { correctionId, person, state, dueAt, answer, statement } = correction;
        const dates = [
          text("privacy.requestedOn", { day: dateTimeText(correction.requestedAt, true) }),
          ...(dueAt === null ? [] : [text("privacy.dueOn", { day: dateTimeText(dueAt, true) })]),
        ];
        return (
          <li key={correctionId}>
            <div className="grow stack-tight privacy-text">
              <div className="row">
                <p className="item-title">{correction.record}</p>
                <Badge tone={tones[state]}>{text(`privacy.state.${state}`)}</Badge>
                {dueAt !== null && dueAt < Date.now() && (
                  <Badge tone="danger">{text("privacy.overdue")}</Badge>
                )}
              </div>
              {view === "queue" && (
                <p>
                  <Link to="/privacy/$personId" params={{ personId: person.personId }}>
                    {person.name}
                  </Link>
                </p>
              )}
              <p className="soft prose">{correction.reason}</p>
              {answer !== null && <p className="prose">{text("privacy.answerWas", { answer })}</p>}
              {statement !== null && <p className="prose">{text("privacy.statementWas", { statement })}</p>}
              <p className="faint">{dates.join(" · ")}</p>
              {view === "own" && state !== "open" && state !== "corrected" && (
                <ContestCorrection correction={correction} />
              )}
            </div>
            {view !== "own" && dueAt !== null && <AnswerCorrection correction={correction} />}
          </li>
        );
      })}
    </ul>
  );
}
