/** Entries of the outbox, each with its state and what people can do about it. */
import { useState } from "react";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Badge, bytesText, dateTimeText } from "../../../ui/elements.tsx";
import { saveFile } from "../../../ui/save-file.ts";
import { text } from "../../../ui/text.ts";
import { discard, needsOverride, sendAgain } from "./decisions.ts";
import { type Entry, entryFormat, groupEntries, isUnsent, useOutbox } from "./outbox.ts";
import "../messages.ts";
import "../offline.css";

const ownProblems = ["changed_elsewhere", "may_have_arrived", "other_release"] as const;

/** What waits to be sent from the page at `path`. Nothing if there is none. */
export function UnsentEntries({ path }: { readonly path: string }) {
  const entries = useOutbox(path).filter((entry) => isUnsent(entry) && entry.work?.kind !== "draftText");
  return entries.length === 0 ? null : <EntryList entries={entries} isOnItsPage />;
}

export function EntryList(props: { readonly entries: readonly Entry[]; readonly isOnItsPage?: boolean }) {
  const { entries, isOnItsPage = false } = props;
  return (
    <ul className="list outbox" aria-label={text(entries.some(isUnsent) ? "outbox.unsent" : "outbox.sent")}>
      {groupEntries(entries).map((group) => (
        <EntryRow key={group[0].id} group={group} isOnItsPage={isOnItsPage} />
      ))}
    </ul>
  );
}

interface RowProps {
  readonly group: readonly [Entry, ...Entry[]];
  readonly isOnItsPage: boolean;
}

function EntryRow({ group, isOnItsPage }: RowProps) {
  const [entry] = group;
  const { title, path, file, problem, queuedAt, sentAt } = entry;
  const kind = entry.format === entryFormat ? entry.work.kind : "other";
  const ownProblem = ownProblems.find((code) => code === problem?.code);
  const facts = [
    text(`outbox.kind.${kind}`, { count: group.length }),
    file && bytesText(file.size),
    sentAt === null
      ? text("outbox.queuedAt", { when: dateTimeText(queuedAt) })
      : text("outbox.sentAt", { when: dateTimeText(sentAt) }),
  ];
  return (
    <li>
      <div className="row row-apart">
        {isOnItsPage ? (
          <p className="item-title grow">{title}</p>
        ) : (
          <PlaceLink className="item-title grow" href={path}>
            {title}
          </PlaceLink>
        )}
        {sentAt !== null ? (
          <Badge tone="good">{text("outbox.state.sent")}</Badge>
        ) : problem === null ? (
          <Badge tone="warm">{text("outbox.state.waiting")}</Badge>
        ) : (
          <Badge tone="danger">{text("outbox.state.refused")}</Badge>
        )}
      </div>
      <p className="faint">{facts.filter(Boolean).join(" · ")}</p>
      {problem !== null && (
        <p className="outbox-problem" role="alert">
          {ownProblem === undefined
            ? problem.message || text("outbox.problem.unknown")
            : text(`outbox.problem.${ownProblem}`)}
        </p>
      )}
      {entry.text && (
        <details>
          <summary>{text("outbox.showText")}</summary>
          <p className="outbox-text" dir="auto">
            {entry.text}
          </p>
        </details>
      )}
      {sentAt === null && <Actions group={group} isSubmission={kind === "submission"} />}
    </li>
  );
}

function Actions({ group, isSubmission }: Pick<RowProps, "group"> & { readonly isSubmission: boolean }) {
  const [isAsking, setAsking] = useState(false);
  const [entry] = group;
  const { title, file, problem, triedAt } = entry;
  const canRetry =
    problem !== null && problem.code !== "changed_elsewhere" && problem.code !== "other_release";
  const action = isSubmission ? "edit" : "discard";
  return (
    <div className="row">
      {canRetry && (
        <Button onPress={() => void Promise.all(group.map(sendAgain))}>
          {text(needsOverride(entry) ? "outbox.sendAnyway" : "retry")}
        </Button>
      )}
      {file && problem !== null && (
        <Button icon="download" onPress={() => saveFile(file, file.name)}>
          {text("outbox.saveFile")}
        </Button>
      )}
      <Button onPress={() => setAsking(true)}>{text(`outbox.${action}`)}</Button>
      <ConfirmDialog
        title={text(`outbox.${action}Title`, { title })}
        confirmLabel={text(`outbox.${action}`)}
        cancelLabel={text("cancel")}
        isDanger={!isSubmission}
        isLive
        isOpen={isAsking}
        onClose={() => setAsking(false)}
        onConfirm={async () => void (await Promise.all(group.map(discard)))}
      >
        <p>{text(entry.work?.kind === "draftText" ? "outbox.discardDraftHint" : `outbox.${action}Hint`)}</p>
        {triedAt !== null && problem === null && <p>{text("outbox.mayHaveArrived")}</p>}
      </ConfirmDialog>
    </div>
  );
}
