/** Presents a deck with the keyboard, a clicker, taps or swipes. */
import { useNavigate, useParams, useSearch } from "@tanstack/react-router";
import { type PointerEvent, useEffect, useRef, useState } from "react";
import { Dialog } from "react-aria-components/Dialog";
import { Heading } from "react-aria-components/Heading";
import { Modal } from "react-aria-components/Modal";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { type DeckView, useDrawn } from "../deck/decks.ts";
import { Notes } from "../slides/notes.tsx";
import { Picture, Spoken } from "../slides/picture.tsx";
import { usePlace } from "./use-place.ts";

const swipePixelsMin = 40;
const speakerHash = "#speaker";

export function PresenterPage() {
  const { deckId = "" } = useParams({ strict: false });
  const { slide = 1 } = useSearch({ strict: false });
  return (
    <Loaded of={useRead("slides.getDeck", { deckId })}>
      {(view) => <Presenter view={view} start={slide - 1} />}
    </Loaded>
  );
}

function setFullScreen(isOn: boolean): void {
  if (!document.fullscreenEnabled || isOn === (document.fullscreenElement !== null)) return;
  // The browser can refuse, and then the window is enough.
  (isOn ? document.documentElement.requestFullscreen() : document.exitFullscreen()).catch(() => {});
}

function Presenter({ view, start }: { readonly view: DeckView; readonly start: number }) {
  const navigate = useNavigate();
  const { deckId, courseId, title } = view.deck;
  const [place, go] = usePlace(deckId, start);
  const [showsNotes, setShowsNotes] = useState(location.hash === speakerHash);
  const pressedAt = useRef(0);
  const last = Math.max(0, view.slides.length - 1);
  const slide = Math.min(place.slide, last);
  const { drawn, error, retry } = useDrawn(view, slide);
  const following = useDrawn(view, slide + 1).drawn;
  const pages = drawn?.pages ?? [];
  const page = Math.max(0, Math.min(place.page, pages.length - 1));
  const upNext = pages[page + 1] ?? following?.pages[0];

  function forward() {
    if (page + 1 < pages.length) go({ slide, page: page + 1 });
    else if (slide < last) go({ slide: slide + 1, page: 0 });
  }
  function back() {
    if (page > 0) go({ slide, page: page - 1 });
    else if (slide > 0) go({ slide: slide - 1, page: Number.POSITIVE_INFINITY });
  }
  const leave = () =>
    void navigate({
      to: "/courses/$courseId/slides/$deckId",
      params: { courseId, deckId },
      search: { slide: slide + 1 },
      replace: true,
    });
  const toggleNotes = () => setShowsNotes(!showsNotes);
  const toggleFullScreen = () => setFullScreen(document.fullscreenElement === null);
  function openSpeakerView() {
    setShowsNotes(false);
    window.open(
      `${location.pathname}?slide=${slide + 1}${speakerHash}`,
      "speaker",
      "popup,width=1100,height=700",
    );
  }
  function release({ button, clientX, currentTarget }: PointerEvent) {
    if (button !== 0) return;
    const moved = clientX - pressedAt.current;
    const goesBack = Math.abs(moved) >= swipePixelsMin ? moved > 0 : clientX < currentTarget.clientWidth / 4;
    (goesBack ? back : forward)();
  }

  useEffect(() => () => setFullScreen(false), []);
  useEffect(() => {
    const keys: readonly (readonly [readonly string[], () => void])[] = [
      [["ArrowRight", "ArrowDown", "PageDown", " ", "Enter"], forward],
      [["ArrowLeft", "ArrowUp", "PageUp", "Backspace"], back],
      [["Home"], () => go({ slide: 0, page: 0 })],
      [["End"], () => go({ slide: last, page: 0 })],
      [["f", "F"], toggleFullScreen],
      [["n", "N"], toggleNotes],
    ];
    function press(event: KeyboardEvent) {
      const isForButton = [" ", "Enter"].includes(event.key) && document.activeElement?.matches("button, a");
      const action = keys.find(([names]) => names.includes(event.key))?.[1];
      if (action === undefined || isForButton || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      action();
    }
    addEventListener("keydown", press, true);
    return () => removeEventListener("keydown", press, true);
  });

  return (
    <Modal isOpen onOpenChange={leave}>
      <Dialog className="presenter">
        <Heading slot="title" className="visually-hidden">
          {title}
        </Heading>
        <div className="presenter-screen">
          <div
            className="presenter-stage"
            aria-live="polite"
            aria-atomic
            onPointerDown={({ clientX }) => {
              pressedAt.current = clientX;
            }}
            onPointerUp={release}
          >
            {drawn ? (
              <Picture page={pages[page]} />
            ) : (
              <p>{text(view.slides[slide]?.isWritten ? "loading" : "slides.notWritten")}</p>
            )}
            <Spoken page={pages[page]} />
          </div>
          {showsNotes && (
            <aside className="presenter-notes stack">
              {drawn && <Notes slide={drawn.slide} />}
              {upNext && (
                <div className="stack-tight">
                  <h2 className="slide-notes-title">{text("slides.upNext")}</h2>
                  <Picture page={upNext} />
                </div>
              )}
              <Button onPress={openSpeakerView}>{text("slides.speakerView")}</Button>
            </aside>
          )}
        </div>
        <ErrorNotice error={error} onRetry={retry} />
        <div className="presenter-bar">
          <IconButton icon="back" label={text("slides.previous")} onPress={back} preventFocusOnPress />
          <span className="number">{text("slides.position", { number: slide + 1, total: last + 1 })}</span>
          <IconButton icon="next" label={text("slides.next")} onPress={forward} preventFocusOnPress />
          {upNext?.isAnswer && (
            <Button look="primary" onPress={forward} preventFocusOnPress>
              {text("slides.reveal")}
            </Button>
          )}
          <span className="grow" />
          <IconButton
            icon="book"
            label={text("slides.showNotes")}
            aria-pressed={showsNotes}
            onPress={toggleNotes}
            preventFocusOnPress
          />
          {document.fullscreenEnabled && (
            <IconButton
              icon="fit"
              label={text("slides.fullScreen")}
              onPress={toggleFullScreen}
              preventFocusOnPress
            />
          )}
          <IconButton icon="close" label={text("slides.leave")} onPress={leave} />
        </div>
      </Dialog>
    </Modal>
  );
}
