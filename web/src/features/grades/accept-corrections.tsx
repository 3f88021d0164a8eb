/** Totals that faults of earlier versions made wrong. An update leaves them as they are until an instructor accepts the corrections. */
import { useState } from "react";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { percentText } from "../../shared/numbers.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { listText } from "../../ui/list-text.ts";
import { Notice } from "../../ui/notice.tsx";
import { Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "../progress/progress.css";
import "./messages.ts";
import "./settings-messages.ts";

type Found = ReadOutput<"grades.listCorrections">;

export function AcceptCorrections({ courseId, found }: { readonly courseId: string; readonly found: Found }) {
  const accept = useCommand("grades.acceptCorrections");
  const [isOpen, setOpen] = useState(false);
  return (
    <Notice tone="warm" title={text("totals.wrong", { count: found.studentCount })}>
      <p>{text("totals.why")}</p>
      <div>
        <Button onPress={() => setOpen(true)}>{text("totals.review")}</Button>
      </div>
      <ConfirmDialog
        title={text("totals.title")}
        isOpen={isOpen}
        onClose={() => setOpen(false)}
        confirmLabel={text("totals.accept")}
        cancelLabel={text("totals.later")}
        onConfirm={async (key) => {
          await accept.run({ courseId }, key);
          toast(text("totals.accepted"));
        }}
      >
        <Differences {...found} />
      </ConfirmDialog>
    </Notice>
  );
}

function Differences({ students, studentCount }: Found) {
  const total = (percent: number | null) => (
    <span className="number progress-figure">{percent === null ? "–" : percentText(percent)}</span>
  );
  return (
    <div className="stack">
      <Table
        caption={text("totals.title")}
        rows={students}
        keyOf={({ student }) => student.personId}
        columns={[
          {
            title: text("gradebook.student"),
            isLead: true,
            cell: ({ student, reasons }) => (
              <div>
                <p>{student.name}</p>
                <p className="faint">{listText(reasons.map((reason) => text(`totals.reason.${reason}`)))}</p>
              </div>
            ),
          },
          { title: text("totals.before"), align: "end", cell: ({ before }) => total(before) },
          { title: text("totals.after"), align: "end", cell: ({ after }) => total(after) },
        ]}
      />
      {studentCount > students.length && (
        <p className="soft">{text("grid.more", { count: studentCount - students.length })}</p>
      )}
    </div>
  );
}
