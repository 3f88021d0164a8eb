/** The form for a new slide, or for changing one. */
import { type ReactNode, useState } from "react";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField, type TextFieldProps } from "../../../ui/forms/fields.tsx";
import { formFor, limitOf, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { kindOptions, numbered, type Slide, type SlideKind, slideKinds } from "../deck/decks.ts";
import { ImageField } from "./image-field.tsx";
import { fieldsOf, linesIn, notANumberIn, type SlideFields, slideOf } from "./slide-fields.ts";

const form = formFor("slides.addSlide", [
  "slide.title",
  "slide.notes",
  "slide.cover.subtitle",
  "slide.bullets.points",
  "slide.bullets.example",
  "slide.columns.first",
  "slide.columns.second",
  "slide.figure.imageId",
  "slide.figure.alt",
  "slide.figure.caption",
  "slide.code",
  "slide.code.language",
  "slide.table",
  "slide.chart",
  "slide.chart.type",
  "slide.quote.text",
  "slide.quote.by",
  "slide.quiz.question",
  "slide.quiz.options",
  "slide.quiz.answer",
  "slide.quiz.explanation",
]);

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
    value: fields[name],
    onChange: (value: SlideFields[Name]) => setFields((before) => ({ ...before, [name]: value })),
  });
  // Errors appear at the field whose `name` is in their path.
  const input = (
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
  const field = (
    name: Parameters<typeof input>[0] & keyof ValuesOf<typeof form>,
    props: Partial<TextFieldProps> = {},
  ) => input(name, { ...form.field(name), ...props });
  const list = { rows: 7, isRequired: true, hint: text("slides.pointsHint") };
  const caption = field("caption");
  const alt = field("alt", { hint: text("slides.altHint"), isRequired: kind === "figure" });
  const checkNumbers = (grid: string) => {
    const cell = notANumberIn(grid);
    return cell === undefined ? null : text("slides.notANumber", { cell });
  };
  const chartTypes = form.choice("type", (value) => text(`slides.chart.${value}`));
  const answers = linesIn(fields.options).map((label, at) => ({ value: String(at), label }));
  const parts: Readonly<Record<SlideKind, readonly ReactNode[]>> = {
    cover: [field("subtitle")],
    bullets: [field("points", list), field("example")],
    columns: [
      input("firstHeading", { maxLength: limitOf("slides.addSlide", "slide.columns.first.heading") }),
      field("points", { ...list, ...form.field("first"), rows: 4, label: text("slides.field.firstPoints") }),
      input("secondHeading", { maxLength: limitOf("slides.addSlide", "slide.columns.second.heading") }),
      input("secondPoints", { ...list, ...form.field("second"), rows: 4 }),
    ],
    figure: [
      <ImageField key="image" deckId={deckId} {...form.field("imageId")} {...bound("imageId")} />,
      alt,
      caption,
    ],
    code: [
      field("points", { ...list, rows: 3, isRequired: false }),
      field("text", {
        ...form.field("code"),
        label: text("slides.kind.code"),
        rows: 10,
        maxLength: limitOf("slides.addSlide", "slide.code.text"),
        isRequired: true,
        spellCheck: "false",
      }),
      field("language", { hint: text("slides.languageHint") }),
      caption,
    ],
    table: [input("grid", { ...list, ...form.field("table"), hint: text("slides.tableHint") })],
    chart: [
      <Select key="type" label={text("slides.field.type")} {...chartTypes} {...bound("type")} />,
      input("grid", {
        ...list,
        ...form.field("chart"),
        hint: text("slides.chartHint"),
        placeholder: text("slides.chartExample"),
        validate: checkNumbers,
      }),
      alt,
    ],
    quote: [field("text", { rows: 4 }), field("by")],
    quiz: [
      field("question"),
      field("options", { ...list, rows: 4, hint: text("slides.optionsHint") }),
      <Select
        key="answer"
        {...form.field("answer")}
        label={text("slides.field.answer")}
        options={answers}
        {...bound("answer")}
      />,
      field("explanation"),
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
    );

  return (
    <FormDialog
      title={text(saved ? "slides.editSlide" : "slides.addSlide")}
      onClose={onClose}
      submitLabel={text(saved ? "save" : "slides.addSlide")}
      canSubmit={kind !== "figure" || fields.imageId !== ""}
      draft={`slide:${saved?.slideId ?? deckId}`}
      version={saved?.version}
      onSubmit={save}
    >
      <div className="stack deck-fields">
        <div className="deck-pair">
          {field("title")}
          <Select label={text("slides.kind")} options={kindOptions()} value={kind} onChange={setKind} />
        </div>
        {parts[kind]}
        {field("notes", { rows: 3 })}
        {sources.length > 0 && (
          <details>
            <summary>{text("slides.keptSources")}</summary>
            {numbered(sources).map(({ at, item }) => (
              <Checkbox
                key={at}
                value={`source-${at}`}
                isSelected={!dropped[at]}
                onChange={(isKept) => setDropped((before) => ({ ...before, [at]: !isKept }))}
              >
                {item.statement || item.title}
              </Checkbox>
            ))}
          </details>
        )}
      </div>
    </FormDialog>
  );
}
