/** After the dates or the late policy change, shows whose grades would change and recalculates them. */

import { useState } from "react";
import { useCommand, usePages } from "../../../client/data.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { percentText } from "../../../shared/numbers.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../../../shared/grading/grading-messages.ts";

/** Only appears if some late deductions are out of date. */
export function LateDeductions({ assignmentId }: { readonly assignmentId: string }) {
  const [isOpen, setOpen] = useState(false);
  const preview = usePages("assignments.previewLateDeductions", { assignmentId });
  const changes = preview.data?.pages[0]?.changes ?? 0;
  if (changes === 0) return null;
  return (
    <Notice tone="warm" title={text("lateness.outdated", { count: changes })}>
      <p>{text("lateness.why")}</p>
      <div>
        <Button onPress={() => setOpen(true)}>{text("lateness.review")}</Button>
      </div>
      {isOpen && (
        <RecalculateDialog assignmentId={assignmentId} preview={preview} onClose={() => setOpen(false)} />
      )}
    </Notice>
  );
}

interface RecalculateDialogProps {
  readonly assignmentId: string;
  readonly preview: ReturnType<typeof usePages<"assignments.previewLateDeductions">>;
  readonly onClose: () => void;
}

function RecalculateDialog({ assignmentId, preview, onClose }: RecalculateDialogProps) {
  const recalculate = useCommand("assignments.recalculateLateDeductions");
  const pages = preview.data?.pages ?? [];
  const rows = pages.flatMap(({ items }) => items);
  const [head] = pages;
  if (head === undefined) return null;
  const run = async () => {
    const { changed, remaining } = await recalculate.run({ assignmentId, version: head.version });
    toast(text("lateness.done", { count: changed + remaining }));
    onClose();
  };
  const side = (percent: number, points: number) => (
    <span className="number">
      {pointsText(points)}
      {percent > 0 && <span className="faint"> (−{percentText(percent)})</span>}
    </span>
  );
  return (
    <Dialog title={text("lateness.title")} isOpen onClose={onClose}>
      <div className="stack">
        {head.releasedChanges > 0 && <p>{text("lateness.released", { count: head.releasedChanges })}</p>}
        <Table
          caption={text("lateness.title")}
          rows={rows}
          keyOf={({ submissionId, studentId }) => `${submissionId} ${studentId}`}
          columns={[
            { title: text("grading.student"), isLead: true, cell: ({ studentName }) => studentName },
            {
              title: text("lateness.now"),
              align: "end",
              cell: ({ latePercentBefore, pointsBefore }) => side(latePercentBefore, pointsBefore),
            },
            {
              title: text("lateness.after"),
              align: "end",
              cell: ({ latePercent, points }) => side(latePercent, points),
            },
          ]}
        />
        {preview.hasNextPage && (
          <div>
            <Button isPending={preview.isFetchingNextPage} onPress={() => void preview.fetchNextPage()}>
              {text("more")}
            </Button>
          </div>
        )}
        <ErrorNotice error={recalculate.error} />
        <div className="dialog-actions">
          <Button onPress={onClose}>{text("lateness.keep")}</Button>
          <Button
            look="primary"
            isPending={recalculate.isPending}
            onPress={() => void run().catch(() => undefined)}
          >
            {text("lateness.go")}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
