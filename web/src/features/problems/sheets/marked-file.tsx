/** One file of a sheet as its author made it, divided at its marks. */

import { type CSSProperties, lazy, memo, Suspense, useId, useState } from "react";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { Icon } from "../../../ui/icon.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { asKind, type Mark, newMark, type SheetFile, type Target, targetsOf } from "./marks.ts";

const KeyReading = lazy(async () => ({ default: (await import("./key-reading.tsx")).KeyReading }));

interface Editing {
  readonly marks: readonly Mark[];
  readonly onChange: (marks: readonly Mark[]) => void;
}

interface MarkedFileProps extends Editing {
  readonly role: Mark["file"];
  readonly file: SheetFile;
  readonly imageUrl: (id: string) => string | null;
}

export function MarkedFile({ role, file, imageUrl, marks, onChange }: MarkedFileProps) {
  const own = marks.filter((mark) => mark.file === role);
  const targets = targetsOf(marks);
  const divide = (at: number) => onChange([...marks, newMark(marks, role, at)]);
  const strips = (from: number, to: number, isMarked: boolean) =>
    file.strips.slice(from, to).map((strip, offset) => {
      const at = from + offset;
      return (
        <div key={at} className="sheet-strip">
          {(offset > 0 || !isMarked) && (
            // Keyboards use "Divide" and the arrows of a mark instead of a stop on every line.
            <button
              type="button"
              className="sheet-divide"
              tabIndex={at === 0 ? 0 : -1}
              title={text("sheet.divideHere")}
              aria-label={text("sheet.divideHere")}
              onClick={() => divide(at)}
            >
              <Icon name="plus" />
            </button>
          )}
          <Strip strip={strip} pages={file.pages} imageUrl={imageUrl} />
        </div>
      );
    });
  const first = own[0]?.at ?? file.strips.length;
  return (
    <div className="sheet-file">
      {first > 0 && (
        <div className="sheet-segment" data-kind="skip">
          {strips(0, first, false)}
        </div>
      )}
      {own.map((mark, at) => {
        const end = own[at + 1]?.at ?? file.strips.length;
        const target = targets.find(
          ({ markId }) => markId === (mark.kind === "solution" ? mark.solves : mark.markId),
        );
        const room = { from: own[at - 1]?.at ?? 0, to: Math.min(end, file.strips.length - 1) };
        return (
          <div
            key={mark.markId}
            className="sheet-segment"
            data-kind={target?.problem.isDropped ? "skip" : mark.kind}
          >
            <MarkBar
              {...{ mark, marks, onChange, targets, room }}
              onDivide={end - mark.at > 1 ? () => divide(mark.at + 1) : null}
            />
            {strips(mark.at, end, true)}
          </div>
        );
      })}
    </div>
  );
}

const Strip = memo(function Strip({
  strip,
  pages,
  imageUrl,
}: Pick<MarkedFileProps, "imageUrl"> & {
  readonly strip: SheetFile["strips"][number];
  readonly pages: SheetFile["pages"];
}) {
  const { area, markdown } = strip;
  const page = pages[(area?.page ?? 0) - 1];
  if (area === null || page === undefined)
    return (
      <div dir="auto">
        <Markdown source={markdown} imageUrl={imageUrl} />
      </div>
    );
  const [width, height] = [area.right - area.left, Math.max(1, area.bottom - area.top)];
  const place: CSSProperties = {
    width: `${(100 * page.width) / width}%`,
    left: `${(-100 * area.left) / width}%`,
    top: `${(-100 * area.top) / height}%`,
  };
  return (
    <div className="sheet-picture" style={{ aspectRatio: width / height }}>
      <img src={imageUrl(page.imageId) ?? undefined} alt={strip.text} style={place} />
    </div>
  );
});

interface MarkBarProps extends Editing {
  readonly mark: Mark;
  readonly targets: readonly Target[];
  /** The strips that it can move to. */
  readonly room: Readonly<Record<"from" | "to", number>>;
  readonly onDivide: (() => void) | null;
}

function MarkBar({ mark, marks, onChange, targets, room, onDivide }: MarkBarProps) {
  const { kind, markId, at } = mark;
  const [isOpened, setOpened] = useState(false);
  const nameId = useId();
  const set = (changes: Partial<Mark>) =>
    onChange(marks.map((each) => (each === mark ? { ...mark, ...changes } : each)));
  const kinds =
    mark.file === "problems"
      ? (["problem", "part", "solution", "skip"] as const)
      : (["solution", "skip"] as const);
  const isAsked = kind === "problem" || kind === "part";
  const hasParts =
    kind === "problem" && targets.some((each) => each.problem === mark && each.markId !== markId);
  const isSolved = targets.some(
    (each) =>
      each.problem === mark &&
      marks.some((other) => other.kind === "solution" && other.solves === each.markId),
  );
  const showsHelp = isAsked && (isOpened || mark.hint !== "" || mark.answer !== "");
  const actions = [
    ...(onDivide === null ? [] : [{ id: "divide", label: text("sheet.divide"), run: onDivide }]),
    { id: "join", label: text("sheet.join"), run: () => onChange(marks.filter((each) => each !== mark)) },
  ];
  return (
    <fieldset className="bare sheet-mark" aria-labelledby={nameId}>
      <span id={nameId} hidden>{`${text(`sheet.kind.${kind}`)} ${mark.label}`}</span>
      <div className="sheet-bar">
        <select
          className="input"
          aria-label={text("sheet.kind")}
          value={kind}
          onChange={({ target }) => set(asKind(marks, mark, kinds[target.selectedIndex] ?? kind))}
        >
          {kinds.map((each) => (
            <option key={each} value={each}>
              {text(`sheet.kind.${each}`)}
            </option>
          ))}
        </select>
        {isAsked && (
          <input
            className="input sheet-label"
            aria-label={text("sheet.label")}
            maxLength={limitOf("problems.saveSheet", "marks.label")}
            value={mark.label}
            onChange={({ target }) => set({ label: target.value })}
          />
        )}
        {kind === "solution" && (
          <select
            className="input"
            aria-label={text("sheet.solves")}
            value={mark.solves}
            onChange={({ target }) => set({ solves: Number(target.value) })}
          >
            {!targets.some((each) => each.markId === mark.solves) && (
              <option value={mark.solves}>{text("sheet.choose")}</option>
            )}
            {targets.map((each) => (
              <option key={each.markId} value={each.markId}>
                {each.name}
              </option>
            ))}
          </select>
        )}
        {kind === "problem" && !isSolved && !mark.isDropped && (
          <Badge tone="warm">{text("sheet.noSolution")}</Badge>
        )}
        <span className="grow" />
        {kind === "problem" && (
          <Button look="quiet" onPress={() => set({ isDropped: !mark.isDropped })}>
            {text(mark.isDropped ? "sheet.keep" : "sheet.drop")}
          </Button>
        )}
        {isAsked && !showsHelp && (
          <IconButton icon="key" label={text("sheet.addHelp")} onPress={() => setOpened(true)} />
        )}
        <IconButton
          icon="up"
          label={text("sheet.earlier")}
          isDisabled={at <= room.from}
          onPress={() => set({ at: at - 1 })}
        />
        <IconButton
          icon="down"
          label={text("sheet.later")}
          isDisabled={at >= room.to}
          onPress={() => set({ at: at + 1 })}
        />
        <Menu label={text("sheet.more")} actions={actions} />
      </div>
      {showsHelp && (
        <div className="sheet-help">
          {!hasParts && (
            <div className="stack-tight">
              <TextField
                label={text("sheet.answer")}
                hint={text("sheet.answerHint")}
                maxLength={limitOf("problems.saveSheet", "marks.answer")}
                isKept={false}
                value={mark.answer}
                onChange={(answer) => {
                  setOpened(true);
                  set({ answer });
                }}
              />
              <div aria-live="polite">
                <Suspense>{mark.answer.trim() !== "" && <KeyReading answer={mark.answer} />}</Suspense>
              </div>
            </div>
          )}
          <TextField
            label={text("sheet.hint")}
            maxLength={limitOf("problems.saveSheet", "marks.hint")}
            isKept={false}
            value={mark.hint}
            onChange={(hint) => {
              setOpened(true);
              set({ hint });
            }}
          />
        </div>
      )}
    </fieldset>
  );
}
