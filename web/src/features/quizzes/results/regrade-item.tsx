/** Regrades one question, after showing whose grade changes. */
import { useEffect, useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { queryClient, useCommand, usePages } from "../../../client/data.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { ItemTitle } from "../../question-bank/item-title.tsx";
import { useQuiz } from "../quiz/quiz-context.ts";
import { acceptPreviewed } from "./accept-previewed.ts";
import "./messages.ts";

const actions = ["current_key", "full_credit", "dropped"] as const;
type Props = { readonly item: { readonly itemId: string; readonly title: string } };

export function Regrade({ item }: Props) {
  const [isOpen, setOpen] = useState(false);
  const title = text("regrade.title", { title: item.title });
  if (!useQuiz().mayManage) return null;
  return (
    <>
      <Button look="quiet" aria-label={title} onPress={() => setOpen(true)}>
        {text("regrade.go")}
      </Button>
      <Dialog title={<ItemTitle title={title} />} isOpen={isOpen} onClose={() => setOpen(false)}>
        <Preview item={item} onClose={() => setOpen(false)} />
      </Dialog>
    </>
  );
}

function Preview({ item: { itemId }, onClose }: Props & { readonly onClose: () => void }) {
  const { quizId, courseId, review } = useQuiz();
  const [action, setAction] = useState<(typeof actions)[number]>("current_key");
  const [asksTheSame, setAsksTheSame] = useState(false);
  const input = { quizId, itemId, action, asksTheSame };
  const preview = usePages("quizzes.previewRegrade", input, { live: false });
  // The preview isn't a live read, so drop it from the cache, or an outdated one would appear next time.
  useEffect(
    () => () => queryClient.removeQueries({ queryKey: ["quizzes.previewRegrade"], type: "inactive" }),
    [],
  );
  const regrade = useCommand("quizzes.regradeItem");
  const {
    itemVersion,
    raised = 0,
    lowered = 0,
    pending = 0,
    unfit = 0,
    open = 0,
    reworded = 0,
    gradedByHand = 0,
  } = preview.data?.pages[0] ?? {};

  function apply() {
    if (itemVersion === undefined) return;
    acceptPreviewed(quizId, preview.data, regrade.run({ ...input, itemVersion })).then(
      () => {
        toast(text("regrade.started"));
        onClose();
      },
      () => preview.refetch(),
    );
  }

  return (
    <>
      <Select
        label={text("regrade.how")}
        value={action}
        onChange={setAction}
        options={actions.map((value) => ({ value, label: text(`regrade.action.${value}`) }))}
      />
      <p className="soft">
        {text(`regrade.hint.${action}`)}{" "}
        {action === "current_key" && (
          <PlaceLink href={`/courses/${courseId}/question-bank/${itemId}`}>{text("regrade.edit")}</PlaceLink>
        )}
      </p>
      {action === "current_key" && (reworded > 0 || asksTheSame) && (
        <Checkbox isSelected={asksTheSame} onChange={setAsksTheSame}>
          {text("regrade.asksTheSame")}
        </Checkbox>
      )}
      <Paged of={preview}>
        {(changes) => (
          <div className="stack quiz-changes">
            <Notice
              tone={lowered + unfit + reworded > 0 ? "warm" : "accent"}
              title={
                changes.length === 0
                  ? text("regrade.noChanges")
                  : text("regrade.changes", { count: raised + lowered, raised, lowered })
              }
            >
              {changes.some(({ after }) => after === null) && <p>{text("regrade.toGrade")}</p>}
              {pending > 0 && <p>{text("regrade.pending", { count: pending })}</p>}
              {unfit > 0 && <p>{text("regrade.unfit", { count: unfit })}</p>}
              {reworded > 0 && !asksTheSame && <p>{text("regrade.reworded", { count: reworded })}</p>}
              {open > 0 && <p>{text("regrade.open", { count: open })}</p>}
              {gradedByHand > 0 && (
                <p>
                  {text(action === "current_key" ? "regrade.byHand" : "regrade.byHandAside", {
                    count: gradedByHand,
                  })}
                </p>
              )}
              {changes.length > 0 && review.grade && <p>{text("regrade.notified")}</p>}
            </Notice>
            {changes.length > 0 && <ChangedGrades changes={changes} />}
          </div>
        )}
      </Paged>
      <ErrorNotice error={regrade.error} />
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("cancel")}</Button>
        <Button
          look="primary"
          isPending={regrade.isPending}
          isDisabled={itemVersion === undefined}
          onPress={apply}
        >
          {text("regrade.go")}
        </Button>
      </div>
    </>
  );
}

/** Each student's grade before and after a regrade. */
function ChangedGrades({
  changes,
}: {
  readonly changes: readonly ReadOutput<"quizzes.previewRegrade">["items"][number][];
}) {
  const shown = (points: number | null) => (points === null ? text("results.notGraded") : pointsText(points));
  return (
    <Table
      caption={text("regrade.table")}
      rows={changes}
      keyOf={(row) => row.studentId}
      columns={[
        { title: text("name"), isLead: true, cell: (row) => row.name },
        { title: text("regrade.before"), align: "end", cell: (row) => shown(row.before) },
        {
          title: text("regrade.after"),
          align: "end",
          cell: (row) => <strong>{shown(row.after)}</strong>,
        },
      ]}
    />
  );
}
