/** The outline, which instructors edit before the slides are written. */

import { useRef, useState } from "react";
import { CallError, command, isDenied } from "../../../client/client.ts";
import { refresh } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { QuotedImage } from "../../../shared/markdown/quoted-image.tsx";
import { Button } from "../../../ui/button.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { Draft, textRows, useKeptState } from "../../../ui/forms/draft.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form, notSent } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { Repairs } from "../slides/notes.tsx";
import { copyFigure } from "./copy-figure.ts";
import { type DeckView, kindOptions } from "./decks.ts";

const form = formFor("slides.updateDeck", ["outline.title", "outline.brief"]);

type Entry = DeckView["outline"][number] & { readonly key: string };
/** With more fields on the page, typing gets slow. */
const shownAtOnce = 25;

/** How to type what is more than a list of points. */
function hintFor(kind: Entry["kind"]) {
  return kind === "code" || kind === "table" || kind === "chart" || kind === "quiz"
    ? { hint: text(`slides.brief.${kind}`) }
    : {};
}

export function OutlineEditor({ view: { deck, outline, repairs } }: { readonly view: DeckView }) {
  const isDisabled = !useIsOpen();
  const { deckId, version } = deck;
  const draft = `deck-outline:${deckId}`;
  const [entries, setEntries] = useKeptState<readonly Entry[]>({
    name: draft,
    version,
    field: "outline",
    initial: () => outline.map((entry, at) => ({ ...entry, key: String(at) })),
    parse: textRows<Entry>(["key", "title", "kind", "brief"]),
  });
  const [wanted, show] = useState(0);
  const from = shownAtOnce * Math.floor(Math.min(wanted, entries.length - 1) / shownAtOnce);
  // Pressing Enter in a field only saves.
  const goesOn = useRef(false);

  async function save() {
    const writesNow = goesOn.current;
    goesOn.current = false;
    // The form only checks the entries that it shows.
    const blank = entries.findIndex(({ title }) => title.trim() === "");
    if (blank >= 0) {
      show(blank);
      toast(text("slides.needsTitle", { number: blank + 1 }));
      return notSent;
    }
    const ready = writesNow ? await withImages() : entries;
    if (ready === null) return notSent;
    const saved = await command("slides.updateDeck", {
      deckId,
      version,
      outline: ready.map(({ key: _, ...entry }) => entry),
    });
    // Forget the draft before the editor starts again with the saved outline.
    forgetDraft(draft);
    if (writesNow) await command("slides.writeSlides", { deckId, version: saved.version });
    else toast(text("slides.outlineSaved"));
    return refresh();
  }

  /** Copies the materials' figures to the deck. If one fails, it says so and returns null. */
  async function withImages(): Promise<readonly Entry[] | null> {
    let ready = entries;
    for (const [at, { figure, ...entry }] of entries.entries()) {
      if (entry.kind !== "figure" || figure === undefined) continue;
      const imageId = await copyFigure(deckId, figure).catch((error: unknown) => {
        // The form explains a full course or a lost connection.
        if (error instanceof CallError && !isDenied(error)) throw error;
        return null;
      });
      if (imageId === null) {
        show(at);
        toast(text("slides.figureMissing", { number: at + 1 }));
        return null;
      }
      ready = ready.with(at, { ...entry, figure: { ...figure, imageId } });
    }
    return ready;
  }

  function insert(
    at: number,
    others = entries,
    entry: Entry = { key: crypto.randomUUID(), title: "", kind: "bullets", brief: "", passageIds: [] },
  ) {
    setEntries(others.toSpliced(at, 0, entry));
    show(at);
  }

  function actionsOf(entry: Entry, at: number) {
    const others = entries.toSpliced(at, 1);
    const remove = () => {
      setEntries(others);
      toast(text("slides.slideRemoved"), () => setEntries(entries));
    };
    return [
      at > 0 && { id: "up", label: text("slides.moveUp"), run: () => insert(at - 1, others, entry) },
      at < others.length && {
        id: "down",
        label: text("slides.moveDown"),
        run: () => insert(at + 1, others, entry),
      },
      { id: "add", label: text("slides.addBelow"), run: () => insert(at + 1) },
      others.length > 0 && {
        id: "remove",
        label: text("slides.removeSlide"),
        isDangerous: true,
        run: remove,
      },
    ].filter((action) => action !== false);
  }

  function fieldsOf(entry: Entry, at: number) {
    const change = (changes: Partial<Entry>) => setEntries(entries.with(at, { ...entry, ...changes }));
    const label = text("slides.slideNumber", { number: at + 1 });
    const figure = entry.kind === "figure" ? entry.figure : undefined;
    return (
      <li key={entry.key} className="card deck-entry">
        <TextField
          {...form.field("title", at)}
          label={label}
          value={entry.title}
          onChange={(title) => change({ title })}
        />
        <Select
          label={text("slides.kind")}
          options={kindOptions().filter(
            ({ value }) => value !== "figure" || entry.kind === value || entry.figure !== undefined,
          )}
          value={entry.kind}
          onChange={(kind) => change({ kind })}
        />
        <Menu label={text("actionsFor", { name: label })} actions={actionsOf(entry, at)} />
        {figure && (
          <div className="deck-entry-figure">
            <QuotedImage materialId={figure.materialId} id={figure.pictureId} alt={figure.alt} />
          </div>
        )}
        <TextField
          {...form.field("brief", at)}
          label={text(figure ? "slides.field.caption" : "slides.brief")}
          {...hintFor(entry.kind)}
          value={entry.brief}
          onChange={(brief) => change({ brief })}
          rows={Math.min(12, entry.brief.split("\n").length + 1)}
        />
      </li>
    );
  }

  return (
    <Form draft={draft} version={version} onSubmit={save}>
      {({ isPending }) => (
        <Draft name={null}>
          <p className="soft">{text("slides.checkOutline")}</p>
          <Repairs repairs={repairs} />
          <ol className="bare stack-tight deck-fields" aria-label={text("slides.outline")}>
            {entries.slice(from, from + shownAtOnce).map((entry, at) => fieldsOf(entry, from + at))}
          </ol>
          <div className="row row-apart">
            <div className="row">
              <Button icon="plus" onPress={() => insert(entries.length)}>
                {text("slides.addSlide")}
              </Button>
              {from > 0 && (
                <Button icon="back" onPress={() => show(from - 1)}>
                  {text("slides.earlier")}
                </Button>
              )}
              {from + shownAtOnce < entries.length && (
                <Button icon="next" onPress={() => show(from + shownAtOnce)}>
                  {text("slides.later")}
                </Button>
              )}
            </div>
            <div className="row">
              <Button
                type="submit"
                isDisabled={isDisabled}
                onPressStart={() => {
                  goesOn.current = false;
                }}
              >
                {text("slides.saveOutline")}
              </Button>
              <Button
                type="submit"
                look="primary"
                isDisabled={isDisabled}
                isPending={isPending}
                onPressStart={() => {
                  goesOn.current = true;
                }}
              >
                {text("slides.write", { count: entries.length })}
              </Button>
            </div>
          </div>
        </Draft>
      )}
    </Form>
  );
}
