/** Runs the tests again on all submissions. It's offered with the scores, and next to tests that were changed. */
import { useCommand, useRead } from "../../client/data.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { unappliedCount } from "./unapplied.ts";
import "./messages.ts";

interface RerunProps {
  readonly assignmentId: string;
}

export function RerunButton({ assignmentId }: RerunProps) {
  const rerun = useCommand("autograders.rerunTests");
  const start = () =>
    rerun.run({ assignmentId }).then(
      () => toast(text("scores.rerunStarted")),
      () => undefined,
    );
  return (
    <>
      <Button icon="again" isPending={rerun.isPending} onPress={() => void start()}>
        {text("scores.rerun")}
      </Button>
      <ErrorNotice error={rerun.error} />
    </>
  );
}

/** What is left to do after a change to the tests: to rerun them, and then to apply the new scores. */
export function OutdatedScores({ assignmentId }: RerunProps) {
  const scores = useRead("autograders.listTestScores", { assignmentId }).data?.scores ?? [];
  const count = scores.filter(({ isOutdated }) => isOutdated).length;
  const unapplied = unappliedCount(scores);
  const waiting = scores.filter(({ isDone }) => !isDone).length;
  if (count === 0 && unapplied > 0 && waiting > 0)
    return <Notice>{text("scores.waiting", { count: waiting })}</Notice>;
  if (count === 0)
    return unapplied > 0 && <Notice tone="warm">{text("scores.toApply", { count: unapplied })}</Notice>;
  return (
    <Notice tone="warm">
      <p>{text("scores.outdated", { count })}</p>
      <IfOpen>
        <div className="row">
          <RerunButton assignmentId={assignmentId} />
        </div>
      </IfOpen>
    </Notice>
  );
}
