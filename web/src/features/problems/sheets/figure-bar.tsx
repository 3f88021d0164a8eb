/** A figure that is taken out of the text around it, and shown with a whole problem. */

import { useState } from "react";
import { Region } from "../../../shared/regions/region.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { text } from "../../../ui/text.ts";
import { TargetSelect } from "./mark-bar.tsx";
import { type Editing, type Mark, type SheetFile, type Target, withChange } from "./marks.ts";

interface FigureBarProps extends Editing {
  readonly figure: Mark;
  readonly file: SheetFile;
  readonly targets: readonly Target[];
}

export function FigureBar({ figure, file, targets, marks, onChange, imageUrl }: FigureBarProps) {
  const [isOpen, setOpen] = useState(false);
  const { area } = figure;
  const page = file.pages[(area?.page ?? 0) - 1];
  const set = (changes: Partial<Mark>) => onChange(withChange(marks, { ...figure, ...changes }));
  const remove = () => onChange(marks.filter(({ markId }) => markId !== figure.markId));
  return (
    <div className="sheet-bar sheet-figure-bar">
      <span>{text("sheet.figureOf")}</span>
      <TargetSelect
        targets={targets.filter(({ markId, problem }) => markId === problem.markId)}
        value={figure.solves}
        onChange={(solves) => set({ solves })}
      />
      <span className="grow" />
      {area !== null && page !== undefined && (
        <>
          <Button look="quiet" onPress={() => setOpen(true)}>
            {text("sheet.adjustFigure")}
          </Button>
          <Dialog title={text("sheet.adjustFigure")} isOpen={isOpen} onClose={() => setOpen(false)}>
            <p id="region-keys" className="faint">
              {text("sheet.figureKeys")}
            </p>
            <div className="sheet-page">
              <img src={imageUrl(page.imageId) ?? undefined} alt="" draggable={false} />
              <Region
                kind="figure"
                box={area}
                page={{ left: 0, top: 0, right: page.width, bottom: page.height }}
                label={text("sheet.kind.figure")}
                name={text("sheet.kind.figure")}
                isSelected
                onSelect={() => {}}
                onChange={(box) => set({ area: { ...box, page: area.page } })}
                onRemove={remove}
              />
            </div>
            <div className="dialog-actions">
              <Button look="primary" onPress={() => setOpen(false)}>
                {text("sheet.done")}
              </Button>
            </div>
          </Dialog>
        </>
      )}
      <IconButton icon="close" label={text("sheet.removeFigure")} onPress={remove} />
    </div>
  );
}
