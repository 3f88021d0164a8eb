/** Lists what students wouldn't get of a sheet, or would get in pieces. */

import type { SheetWarning } from "../../../../../src/shared/sheets/warnings.ts";
import { Button } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { asKind, type Editing, type Mark, newMark, type SheetFile, stripId, targetsOf } from "./marks.ts";

interface WarningsProps extends Pick<Editing, "marks" | "lastId" | "onChange"> {
  readonly warnings: readonly SheetWarning[];
  readonly files: Readonly<Record<Mark["file"], SheetFile>>;
  /** Closes the dialog that covers the sheet. */
  readonly onLeave: () => void;
}

const lineLength = 30;
const excerptLength = 90;

export function Warnings({ warnings, files, marks, lastId, onChange, onLeave }: WarningsProps) {
  const targets = targetsOf(marks);

  function sentenceOf(warning: SheetWarning): string {
    if (!("strips" in warning)) {
      const target = targets.find(({ markId }) => "markId" in warning && markId === warning.markId);
      const line = files[warning.file].strips[warning.at]?.text.slice(0, lineLength).toWellFormed() ?? "";
      const sentence = text(`sheet.warning.${warning.kind}`, { name: target?.name ?? "" });
      return target === undefined && line !== "" ? `${sentence} ${text("sheet.atLine", { line })}` : sentence;
    }
    const words = [...new Set(warning.strips.map((strip) => strip.text).filter(Boolean))].join(" · ");
    const excerpt = words.length > excerptLength ? `${words.slice(0, excerptLength).toWellFormed()}…` : words;
    if (warning.kind === "repeats") return text("sheet.warning.repeats", { count: warning.strips.length });
    // Running heads are in a collapsed list, so there is room for their full text.
    if (warning.kind === "runningHeads") return text("sheet.warning.leftOut", { excerpt: words });
    const hasDrawing = warning.strips.some(({ drawing, markdown }) => drawing || markdown.includes("]("));
    if (words === "") return text("sheet.warning.inkLeftOut");
    const sentence = text(hasDrawing ? "sheet.warning.drawingLeftOut" : "sheet.warning.leftOut", { excerpt });
    return excerpt === words
      ? sentence
      : `${sentence} ${text("sheet.linesInAll", { count: warning.strips.length })}`;
  }

  function show(warning: SheetWarning) {
    onLeave();
    // The dialog gives the focus back as it closes, which would scroll away again.
    setTimeout(() => {
      const strip = document.getElementById(stripId(warning));
      strip
        ?.closest(".sheet-segment")
        ?.querySelector<HTMLElement>("select, button")
        ?.focus({ preventScroll: true });
      strip?.scrollIntoView({ block: "center" });
    }, 100);
  }

  function keepWhole(warning: SheetWarning & { readonly kind: "cutFigure" }) {
    const at = Math.max(0, warning.at - 1);
    const figure = asKind(
      marks,
      newMark(marks, "problems", { at, offset: 0 }, files.problems, lastId),
      "figure",
      files.problems,
    );
    onChange([...marks, { ...figure, area: warning.figure }]);
    show(warning);
  }

  const listOf = (some: readonly SheetWarning[]) => (
    <ul className="sheet-warnings bare">
      {some.map((warning) => {
        const page = files[warning.file].strips[warning.at]?.area?.page;
        return (
          <li
            key={`${warning.kind} ${stripId(warning)} ${"markId" in warning && warning.markId}`}
            className="row"
          >
            <p className="grow" dir="auto">
              {sentenceOf(warning)}{" "}
              {page && <span className="faint">{text(`sheet.onPage.${warning.file}`, { page })}</span>}
            </p>
            {warning.kind === "cutFigure" && warning.file === "problems" && (
              <Button onPress={() => keepWhole(warning)}>{text("sheet.keepWhole")}</Button>
            )}
            <Button look="quiet" onPress={() => show(warning)}>
              {text("sheet.showPlace")}
            </Button>
          </li>
        );
      })}
    </ul>
  );
  const heads = warnings.filter(({ kind }) => kind === "runningHeads");
  return (
    <>
      {heads.length < warnings.length && listOf(warnings.filter((warning) => !heads.includes(warning)))}
      {heads.length > 0 && (
        <details className="soft">
          <summary>{text("sheet.heads")}</summary>
          {listOf(heads)}
        </details>
      )}
    </>
  );
}
