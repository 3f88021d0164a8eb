/** The form for a new slide, or for changing one. */
import { type ReactNode, useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField, type TextFieldProps } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { kindOptions, numbered, type Slide, type SlideKind, slideKinds } from "../deck/decks.ts";
import { ImageField } from "./image-field.tsx";
import { fieldsOf, linesIn, notANumberIn, type SlideFields, slideOf } from "./slide-fields.ts";

interface SlideDialogProps {
  readonly deckId: string;
  /** The slide to change. It may not be written yet. */
  readonly saved?: {
    readonly slideId: string;
    readonly version: number;
    readonly title: string;
    readonly slide: Slide | undefined;
  };
  readonly onSave: (slide: Slide, key: string) => Promise<unknown>;
  readonly onClose: () => void;
}

export function SlideDialog({ deckId, saved, onSave, onClose }: SlideDialogProps) {
  const [kind, setKind] = useState(slideKinds.find((each) => saved?.slide?.[each]) ?? "bullets");
  const [fields, setFields] = useState(() => fieldsOf(saved?.slide ?? { title: saved?.title ?? "" }));
  const [sources] = useState(saved?.slide?.sources ?? []);
  const [dropped, setDropped] = useState<Readonly<Record<number, boolean>>>({});
  const bound = <Name extends keyof SlideFields>(name: Name) => ({
    name,
    value: fields[name],
    onChange: (value: SlideFields[Name]) => setFields((before) => ({ ...before, [name]: value })),
  });
  // Errors appear at the field whose `name` is in their path.
  const field = (
    name: Exclude<keyof SlideFields, "type" | "answer" | "imageId">,
    props: Partial<TextFieldProps>,
  ) => (
    <TextField
      key={`${name} ${props.name}`}
      label={text(`slides.field.${name}`)}
      {...bound(name)}
      {...props}
    />
  );
  const list = { rows: 7, isRequired: true, hint: text("slides.pointsHint") };
  const caption = field("caption", { maxLength: 200 });
  const alt = field("alt", { maxLength: 500, hint: text("slides.altHint"), isRequired: kind === "figure" });
  const checkNumbers = (grid: string) => {
    const cell = notANumberIn(grid);
    return cell === undefined ? null : text("slides.notANumber", { cell });
  };
  const chartTypes = (["bar", "line", "pie"] as const).map((value) => ({
    value,
    label: text(`slides.chart.${value}`),
  }));
  const answers = linesIn(fields.options).map((label, at) => ({ value: String(at), label }));
  const parts: Readonly<Record<SlideKind, readonly ReactNode[]>> = {
    cover: [field("subtitle", { maxLength: 300 })],
    bullets: [field("points", list), field("example", { maxLength: 300 })],
    columns: [
      field("firstHeading", { maxLength: 80 }),
      field("points", { ...list, name: "first", rows: 4, label: text("slides.field.firstPoints") }),
      field("secondHeading", { maxLength: 80 }),
      field("secondPoints", { ...list, name: "second", rows: 4 }),
    ],
    figure: [<ImageField key="image" deckId={deckId} {...bound("imageId")} />, alt, caption],
    code: [
      field("points", { ...list, rows: 3, isRequired: false }),
      field("text", {
        name: "code",
        label: text("slides.kind.code"),
        rows: 10,
        maxLength: 8_000,
        isRequired: true,
        spellCheck: "false",
      }),
      field("language", { maxLength: 30, hint: text("slides.languageHint") }),
      caption,
    ],
    table: [field("grid", { ...list, name: "table", hint: text("slides.tableHint") })],
    chart: [
      <Select key="type" label={text("slides.field.type")} options={chartTypes} {...bound("type")} />,
      field("grid", {
        ...list,
        name: "chart",
        hint: text("slides.chartHint"),
        placeholder: text("slides.chartExample"),
        validate: checkNumbers,
      }),
      alt,
    ],
    quote: [field("text", { rows: 4, maxLength: 600, isRequired: true }), field("by", { maxLength: 200 })],
    quiz: [
      field("question", { maxLength: 300, isRequired: true }),
      field("options", { ...list, rows: 4, hint: text("slides.optionsHint") }),
      <Select key="answer" label={text("slides.field.answer")} options={answers} {...bound("answer")} />,
      field("explanation", { maxLength: 300 }),
    ],
  };
  const save = (_: unknown, key: string) =>
    onSave(
      slideOf(
        kind,
        fields,
        sources.filter((_, at) => !dropped[at]),
      ),
      key,
    ).then(onClose);

  return (
    <Dialog title={text(saved ? "slides.editSlide" : "slides.addSlide")} isOpen onClose={onClose}>
      <Form draft={`slide:${saved?.slideId ?? deckId}`} version={saved?.version} onSubmit={save}>
        {({ isPending }) => (
          <div className="stack deck-fields">
            <div className="deck-pair">
              {field("title", { maxLength: 150, isRequired: true })}
              <Select
                name="kind"
                label={text("slides.kind")}
                options={kindOptions()}
                value={kind}
                onChange={setKind}
              />
            </div>
            {parts[kind]}
            {field("notes", { rows: 3, maxLength: 4_000 })}
            {sources.length > 0 && (
              <details>
                <summary>{text("slides.keptSources")}</summary>
                {numbered(sources).map(({ at, item }) => (
                  <Checkbox
                    key={at}
                    name={`source-${at}`}
                    isSelected={!dropped[at]}
                    onChange={(isKept) => setDropped((before) => ({ ...before, [at]: !isKept }))}
                  >
                    {item.statement || item.title}
                  </Checkbox>
                ))}
              </details>
            )}
            <div className="dialog-actions">
              <Button onPress={onClose}>{text("cancel")}</Button>
              <Button
                type="submit"
                look="primary"
                isPending={isPending}
                isDisabled={kind === "figure" && fields.imageId === ""}
              >
                {text(saved ? "save" : "slides.addSlide")}
              </Button>
            </div>
          </div>
        )}
      </Form>
    </Dialog>
  );
}
