/** The slides of a deck, with one of them large and what can be done with it. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { type DeckView, numbered, useDrawn } from "../deck/decks.ts";
import { SlideDialog } from "./edit-slide.tsx";
import { Filmstrip } from "./filmstrip.tsx";
import { Notes, Repairs } from "./notes.tsx";
import { Picture, Spoken } from "./picture.tsx";
import { RegenerateDialog } from "./regenerate-slides.tsx";

export function SlideEditor({ view, position }: { readonly view: DeckView; readonly position: number }) {
  const navigate = useNavigate();
  const mayChange = useIsOpen();
  const add = useCommand("slides.addSlide");
  const update = useCommand("slides.updateSlide");
  const move = useCommand("slides.moveSlide");
  const lock = useCommand("slides.lockSlide");
  const remove = useCommand("slides.removeSlide");
  const { drawn, error, retry } = useDrawn(view, position);
  const [failure, setFailure] = useState<unknown>(null);
  const [dialog, setDialog] = useState<"add" | "edit" | "regenerate" | null>(null);
  const { deckId, courseId } = view.deck;
  const close = () => setDialog(null);
  const attempt = (work: Promise<unknown>) => void work.then(() => setFailure(null), setFailure);
  const select = (at: number) =>
    void navigate({
      to: "/courses/$courseId/slides/$deckId",
      params: { courseId, deckId },
      search: { slide: at + 1 },
      replace: true,
      resetScroll: false,
    });
  const moveTo = (slideId: string, to: number) =>
    attempt(move.run({ slideId, position: to }).then(() => select(to)));
  const adding = mayChange && (
    <>
      <Button
        look={view.slides.length === 0 ? "primary" : "quiet"}
        icon="plus"
        onPress={() => setDialog("add")}
      >
        {text("slides.addSlide")}
      </Button>
      {dialog === "add" && (
        <SlideDialog
          deckId={deckId}
          onClose={close}
          onSave={(slide, key) =>
            add.run({ deckId, slide, position: position + 1 }, key).then(() => select(position + 1))
          }
        />
      )}
    </>
  );
  const current = view.slides[position];
  if (current === undefined)
    return (
      <EmptyState icon="slides" title={text("slides.noSlides")}>
        {adding}
      </EmptyState>
    );

  const { slideId, version, isLocked, isWritten } = current;
  // Until the new version is drawn, the page shows the one before. That must not be edited or restored.
  const isLoading = isWritten && drawn?.version !== version;
  const { slide, previous } = (!isLoading && drawn) || {};
  async function removeSlide() {
    await remove.run({ slideId });
    toast(text("slides.slideRemoved"), slide && (() => attempt(add.run({ deckId, slide, position }))));
  }
  const actions = [
    position > 0 && { id: "up", label: text("slides.moveUp"), run: () => moveTo(slideId, position - 1) },
    position < view.slides.length - 1 && {
      id: "down",
      label: text("slides.moveDown"),
      run: () => moveTo(slideId, position + 1),
    },
    slide && {
      id: "copy",
      label: text("slides.duplicate"),
      run: () => attempt(add.run({ deckId, slide, position: position + 1 })),
    },
    previous && {
      id: "undo",
      label: text("slides.undoChange"),
      run: () => attempt(update.run({ slideId, version, slide: previous })),
    },
    { id: "remove", label: text("slides.removeSlide"), isDangerous: true, run: () => attempt(removeSlide()) },
  ].filter((action) => !!action);
  const name = text("slides.slideNumber", { number: position + 1 });

  return (
    <div className="deck-editor">
      <Filmstrip view={view} position={position} onSelect={select} onMove={moveTo} />
      <section className="stack" aria-label={name}>
        {mayChange && (
          <div className="row row-apart deck-tools">
            <div className="row">
              <Button isDisabled={isLoading} onPress={() => setDialog("edit")}>
                {text("edit")}
              </Button>
              <Button look="quiet" icon="again" isDisabled={isLocked} onPress={() => setDialog("regenerate")}>
                {text("slides.regenerate")}
              </Button>
              <Button
                look="quiet"
                icon="lock"
                onPress={() => attempt(lock.run({ slideId, isLocked: !isLocked }))}
              >
                {text(isLocked ? "slides.unlock" : "slides.lock")}
              </Button>
            </div>
            <div className="row">
              {adding}
              <Menu label={text("actionsFor", { name })} actions={actions} />
            </div>
          </div>
        )}
        <ErrorNotice error={failure} />
        <ErrorNotice error={error} onRetry={retry} />
        <Repairs repairs={[...current.repairs, ...(drawn?.repairs ?? [])]} />
        {drawn && drawn.missing.length > 0 && (
          <Notice
            tone="warm"
            title={text("slides.missing", { characters: drawn.missing.slice(0, 10).join(" ") })}
          />
        )}
        {drawn === undefined && (
          <p className="slide-picture slide-empty" role="status">
            {text(isWritten ? "loading" : "slides.notWritten")}
          </p>
        )}
        {numbered(drawn?.pages ?? []).map(({ at, item }) => (
          <div key={at}>
            <Picture page={item} />
            <Spoken page={item} />
          </div>
        ))}
        {drawn && <Notes slide={drawn.slide} />}
      </section>
      {dialog === "edit" && (
        <SlideDialog
          deckId={deckId}
          saved={{ ...current, slide }}
          onClose={close}
          onSave={(edited, key) => update.run({ slideId, version, slide: edited }, key)}
        />
      )}
      {dialog === "regenerate" && <RegenerateDialog deck={view.deck} slideIds={[slideId]} onClose={close} />}
    </div>
  );
}
