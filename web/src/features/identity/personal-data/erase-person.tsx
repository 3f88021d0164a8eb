/** Erases a person's data. Admins see what will be deleted and type the name to confirm. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { JobProgress } from "../../../shared/job.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { dateTimeText } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import type { PersonDetails } from "../people/get-person.tsx";
import { ExportButton } from "./export-person.tsx";
import "./person-data-messages.ts";

const form = formFor("identity.erasePerson", ["confirmEmail"]);

type Erasure = ReadOutput<"identity.getErasure">;

export function PersonDataSection({
  person,
  isMe,
}: {
  readonly person: PersonDetails;
  readonly isMe: boolean;
}) {
  const preview = useCommand("identity.previewErasure");
  const [isErasing, setErasing] = useState(false);
  const [erasureId, setErasureId] = useState<string | null>(null);
  const { name } = person;
  // Count what will be deleted before asking.
  function begin() {
    setErasing(true);
    setErasureId(null);
    preview.run({ personId: person.id }).then(
      ({ id }) => setErasureId(id),
      () => setErasureId(null),
    );
  }
  return (
    <section className="section" aria-labelledby="data">
      <h2 id="data">{text("data.theirs")}</h2>
      <p className="prose soft">{text("data.theirsLead", { name })}</p>
      <ExportButton personId={person.id} />
      {!isMe && (
        <>
          <p className="prose soft">
            {person.active ? text("data.eraseShutFirst", { name }) : text("data.eraseText")}
          </p>
          {!person.active && (
            <div className="row">
              <Button look="danger" onPress={begin}>
                {text("data.erase")}
              </Button>
            </div>
          )}
        </>
      )}
      {isErasing && (
        <ErasePersonDialog
          person={person}
          erasureId={erasureId}
          error={preview.error ?? null}
          onClose={() => setErasing(false)}
        />
      )}
    </section>
  );
}

function ErasePersonDialog({
  person,
  erasureId,
  error,
  onClose,
}: {
  readonly person: PersonDetails;
  /** Null until the erasure has started. */
  readonly erasureId: string | null;
  readonly error: unknown;
  readonly onClose: () => void;
}) {
  const navigate = useNavigate();
  const [isBegun, setBegun] = useState(false);
  // The person's page is updated while they are deleted, and loses the name.
  const [name] = useState(person.name);
  const erasure = useRead("identity.getErasure", erasureId === null ? null : { erasureId }).data;
  const state = erasure?.state ?? "counting";

  return (
    <Dialog title={text("data.eraseTitle", { name })} isOpen onClose={onClose} role="alertdialog">
      <div className="stack">
        {error !== null && <ErrorNotice error={error} />}
        {error === null && state === "counting" && (
          <JobProgress job={erasure?.job ?? null} label={text("data.counting")} />
        )}
        {erasure !== undefined && state !== "counting" && <Shares erasure={erasure} />}
        {erasure !== undefined && state === "ready" && !isBegun && (
          <ConfirmErasure
            person={person}
            erasureId={erasure.id}
            onBegun={() => setBegun(true)}
            onClose={onClose}
          />
        )}
        {(state === "erasing" || (state === "ready" && isBegun)) && (
          <JobProgress job={erasure?.job ?? null} label={text("data.erasing")} />
        )}
        {state === "failed" && (
          <Notice tone="danger" title={text("data.failed", { reason: erasure?.reason ?? "" })} />
        )}
        {state === "done" && (
          <>
            <Notice tone="good" title={text("data.erased", { name })} />
            {erasure !== undefined && <Remains remains={erasure.remains} />}
            <div className="row">
              <Button look="primary" onPress={() => void navigate({ to: "/people" })}>
                {text("backToPeople")}
              </Button>
            </div>
          </>
        )}
        {(error !== null || state === "counting" || state === "erasing" || state === "failed") && (
          <div className="row">
            <Button onPress={onClose}>{text("close")}</Button>
          </div>
        )}
      </div>
    </Dialog>
  );
}

function ConfirmErasure({
  person,
  erasureId,
  onBegun,
  onClose,
}: {
  readonly person: PersonDetails;
  readonly erasureId: string;
  readonly onBegun: () => void;
  readonly onClose: () => void;
}) {
  const [typed, setTyped] = useState("");
  return (
    <Form form={form} draft={null} given={{ erasureId }} onDone={() => onBegun()}>
      {({ isPending }) => (
        <>
          <Notice tone="warm" title={text("data.eraseWarning")} />
          <TextField
            {...form.field("confirmEmail")}
            label={text("data.confirmEmail")}
            hint={text("data.confirmHint", { email: person.email })}
            value={typed}
            onChange={setTyped}
            isKept={false}
            autoComplete="off"
            inputMode="email"
          />
          <div className="row">
            <Button onPress={onClose}>{text("cancel")}</Button>
            <Button
              type="submit"
              look="danger"
              isPending={isPending}
              isDisabled={typed.trim().toLowerCase() !== person.email}
            >
              {text("data.erase")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}

/** Data that couldn't be erased yet, and what admins can do about it. */
function Remains({ remains }: { readonly remains: Erasure["remains"] }) {
  return (
    <Table
      caption={text("data.remains")}
      rows={remains}
      keyOf={({ place }) => place}
      columns={[
        { title: text("data.place"), cell: ({ place }) => text(`data.place.${place}`), isLead: true },
        {
          title: text("data.until"),
          cell: ({ place, until }) =>
            until === null
              ? text(place === "database_files" ? "data.untilStarted" : "data.untilDeleted")
              : dateTimeText(until),
        },
      ]}
    />
  );
}

function Shares({ erasure }: { readonly erasure: Erasure }) {
  if (erasure.shares.length === 0) return null;
  return (
    <Table
      caption={text("data.caption")}
      rows={erasure.shares}
      keyOf={({ slice }) => slice}
      columns={[
        { title: text("data.area"), cell: ({ slice }) => labelOf(`data.area.${slice}`), isLead: true },
        { title: text("data.removed"), cell: ({ removed }) => removed, align: "end" },
        { title: text("data.kept"), cell: ({ kept }) => kept, align: "end" },
        ...(erasure.state === "done"
          ? [
              {
                title: text("data.files"),
                cell: ({ files }: Erasure["shares"][number]) => files,
                align: "end" as const,
              },
            ]
          : []),
      ]}
    />
  );
}
