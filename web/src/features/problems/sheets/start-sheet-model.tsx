/** Has a model read a sheet, after saying where the pages go and what it costs. */

import { useState } from "react";
import { runCommand, useCommand, useRead } from "../../../client/data.ts";
import { JobProgress } from "../../../shared/job.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { ReadingCost } from "../../language-models/reading-cost.tsx";
import type { Sheet } from "./marks.ts";

interface StartSheetModelProps {
  readonly sheetId: string;
  /** Saves what was changed, and returns the sheet's version. */
  readonly save: () => Promise<number>;
}

export function StartSheetModel({ sheetId, save }: StartSheetModelProps) {
  const [isOpen, setOpen] = useState(false);
  const { offer = null, unreadPages = 0 } = useRead("problems.getSheetModel", { sheetId }).data ?? {};
  if (offer === null) return null;
  const label = text(unreadPages > 0 ? "modelReading.read" : "sheet.model.propose");
  return (
    <div>
      <Button icon="tutor" onPress={() => setOpen(true)}>
        {label}
      </Button>
      <ConfirmDialog
        title={label}
        isOpen={isOpen}
        onClose={() => setOpen(false)}
        confirmLabel={text("modelReading.start")}
        cancelLabel={text("cancel")}
        onConfirm={async (key) =>
          void (await runCommand("problems.startSheetModel", { sheetId, version: await save() }, key))
        }
      >
        <ReadingCost offer={offer} pages={unreadPages} />
        <p>{text("sheet.model.proposes")}</p>
      </ConfirmDialog>
    </div>
  );
}

/** While the model reads. */
export function ModelProgress({ sheet: { sheetId, modelJob } }: { readonly sheet: Sheet }) {
  const stopping = useCommand("problems.stopSheetModel");
  return (
    <div className="stack">
      <JobProgress job={modelJob} label={text("sheet.model.reading")} />
      <p className="soft">{text("modelReading.mayLeave")}</p>
      <ErrorNotice error={stopping.error} />
      <div>
        <Button isPending={stopping.isPending} onPress={() => void stopping.run({ sheetId }).catch(() => {})}>
          {text("modelReading.stop")}
        </Button>
      </div>
    </div>
  );
}
