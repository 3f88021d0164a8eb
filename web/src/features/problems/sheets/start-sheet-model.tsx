/** Has a model read a sheet, after saying where the pages go and what it costs. */

import { useState } from "react";
import { runCommand, useCommand, useRead } from "../../../client/data.ts";
import { JobProgress } from "../../../shared/job.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { moneyText } from "../../language-models/amounts.ts";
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
  const label = text(unreadPages > 0 ? "sheet.model.read" : "sheet.model.propose");
  return (
    <div>
      <Button icon="tutor" onPress={() => setOpen(true)}>
        {label}
      </Button>
      <ConfirmDialog
        title={label}
        isOpen={isOpen}
        onClose={() => setOpen(false)}
        confirmLabel={text("sheet.model.start")}
        cancelLabel={text("cancel")}
        onConfirm={async (key) =>
          void (await runCommand("problems.startSheetModel", { sheetId, version: await save() }, key))
        }
      >
        {unreadPages > 0 && <p>{text("sheet.model.pages", { count: unreadPages })}</p>}
        <p>{text("sheet.model.proposes")}</p>
        <p>
          {offer.host === null
            ? text("sheet.model.atSchool")
            : text("sheet.model.hosted", { host: offer.host })}{" "}
          {offer.cost > 0
            ? text("sheet.model.cost", { cost: moneyText(offer.cost, offer.currency) })
            : text("sheet.model.noPrice")}
        </p>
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
      <p className="soft">{text("sheet.model.mayLeave")}</p>
      <ErrorNotice error={stopping.error} />
      <div>
        <Button isPending={stopping.isPending} onPress={() => void stopping.run({ sheetId }).catch(() => {})}>
          {text("sheet.model.stop")}
        </Button>
      </div>
    </div>
  );
}
