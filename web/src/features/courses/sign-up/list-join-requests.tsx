/** The live list of people who are waiting to be admitted. It only appears while there are some. */
import { useState } from "react";
import { batchesOf } from "../../../../../src/base/batches.ts";
import { peoplePerCallMax } from "../../../../../src/shared/people-per-call.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../course-pages.css";
import "../messages.ts";
import "../members/joining-messages.ts";

interface JoinRequestsProps {
  readonly courseId: string;
  /** Leaves out usernames, because students sign in with them and the whole class can see the page. */
  readonly isProjected?: boolean;
}

export function JoinRequests({ courseId, isProjected = false }: JoinRequestsProps) {
  const { data } = useRead("courses.listJoinRequests", { courseId });
  const admitting = useCommand("courses.admitStudents");
  const declining = useCommand("courses.declineJoinRequests");
  const [declined, setDeclined] = useState<readonly string[] | null>(null);
  if (!data?.items.length) return null;
  const { items } = data;
  const allowsSignUp = data.allowsSignUp !== false;
  const all = items.map(({ requestId }) => requestId);

  async function admit(ids: readonly string[]) {
    let count = 0;
    for (const requestIds of batchesOf(ids, peoplePerCallMax))
      count += (await admitting.run({ courseId, requestIds: [...requestIds] })).admitted;
    toast(text("waiting.admitted", { count }));
  }

  async function decline(ids: readonly string[]) {
    for (const requestIds of batchesOf(ids, peoplePerCallMax))
      await declining.run({ courseId, requestIds: [...requestIds] });
  }

  // Errors appear above the list.
  const press = (act: typeof admit, ids: readonly string[]) => () => void act(ids).catch(() => undefined);

  return (
    <section className="section stack-tight" aria-labelledby="waiting">
      <div className="row row-apart">
        <h2 id="waiting" aria-live="polite">
          {text("waiting.title", { count: items.length })}
        </h2>
        {items.length > 1 && (
          <div className="row">
            <Button look="quiet" onPress={() => setDeclined(all)}>
              {text("waiting.declineAll")}
            </Button>
            <Button isDisabled={!allowsSignUp} isPending={admitting.isPending} onPress={press(admit, all)}>
              {text("waiting.admitAll", { count: items.length })}
            </Button>
          </div>
        )}
      </div>
      {allowsSignUp ? (
        <p className="soft">{text("waiting.hint")}</p>
      ) : (
        <Notice tone="warm">{text("waiting.off")}</Notice>
      )}
      <ErrorNotice error={admitting.error ?? declining.error} />
      <ul className="list join-requests">
        {items.map(({ requestId, name, username, hasNamesake }) => (
          <li key={requestId}>
            <span className="person-lines">
              <span className="item-title">
                <bdi>{name}</bdi> {hasNamesake && <Badge tone="warm">{text("waiting.namesake")}</Badge>}
              </span>
              {!isProjected && <span className="faint">{username}</span>}
              {isProjected && hasNamesake && <span className="faint">{text("waiting.checkUsername")}</span>}
            </span>
            <span className="row">
              <Button
                look="quiet"
                aria-label={text("waiting.declineOne", { name })}
                onPress={press(decline, [requestId])}
              >
                {text("waiting.decline")}
              </Button>
              <Button
                isDisabled={!allowsSignUp}
                aria-label={text("waiting.admitOne", { name })}
                onPress={press(admit, [requestId])}
              >
                {text("waiting.admit")}
              </Button>
            </span>
          </li>
        ))}
      </ul>
      <ConfirmDialog
        title={text("waiting.declineTitle", { count: declined?.length ?? 0 })}
        isOpen={declined !== null}
        onClose={() => setDeclined(null)}
        confirmLabel={text("waiting.declineAll")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={() => decline(declined ?? [])}
      >
        <p>{text("waiting.declineText")}</p>
      </ConfirmDialog>
    </section>
  );
}
