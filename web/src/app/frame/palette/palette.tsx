/** The command palette: type a name, and press Enter to go there. */
import { useRouter } from "@tanstack/react-router";
import { type KeyboardEvent as KeyEvent, useEffect, useId, useState } from "react";
import { Dialog } from "react-aria-components/Dialog";
import { Modal, ModalOverlay } from "react-aria-components/Modal";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { IconButton } from "../../../ui/button.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import type { Destination, Found } from "./destination.ts";
import { useDestinations } from "./destinations.ts";
import type { FinderProps } from "./finder.ts";
import "./palette.css";

/** Offline it may not load, and the palette still has the pages that it knows. */
const Finder = lazyPart<FinderProps>(() =>
  import("./finder.ts").then(
    ({ Finder }) => Finder,
    () => () => null,
  ),
);

const openEvent = "lyceum-open-palette";
const typedLengthMax = limitOf("search.search", "text");

export function openPalette(): void {
  dispatchEvent(new Event(openEvent));
}

export function Palette() {
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const life = new AbortController();
    const onKey = (event: KeyboardEvent) => {
      if (!isShortcut(event)) return;
      event.preventDefault();
      const field = event.key === "/" ? document.querySelector<HTMLInputElement>("#search-field") : null;
      if (field === null) setOpen(true);
      field?.focus();
      field?.select();
    };
    addEventListener("keydown", onKey, life);
    addEventListener(openEvent, () => setOpen(true), life);
    return () => life.abort();
  }, []);
  return (
    <ModalOverlay className="veil palette-veil" isOpen={isOpen} onOpenChange={setOpen} isDismissable>
      <Modal className="modal palette-modal">
        <Dialog className="palette" aria-label={text("palette.label")}>
          <Choices onClose={() => setOpen(false)} />
        </Dialog>
      </Modal>
    </ModalOverlay>
  );
}

function Choices({ onClose }: { readonly onClose: () => void }) {
  const router = useRouter();
  const id = useId();
  const [typed, setTyped] = useState("");
  // The chosen entry is remembered by its address, not its index, so that results that arrive late don't change the choice.
  const [chosen, setChosen] = useState<string | null>(null);
  const [found, setFound] = useState<Found>({ named: [], others: [] });
  const destinations = useDestinations(typed.trim(), found);
  const at = Math.max(
    0,
    destinations.findIndex(({ href }) => href === chosen),
  );

  function go({ href }: Destination) {
    onClose();
    router.history.push(href);
  }
  function onKeyDown(event: KeyEvent) {
    const step = { ArrowDown: 1, ArrowUp: -1, Enter: 0 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const next = (at + step + destinations.length) % destinations.length;
    const destination = destinations[next];
    if (destination === undefined) return;
    if (step === 0) return go(destination);
    setChosen(destination.href);
    document.getElementById(`${id}-${next}`)?.scrollIntoView({ block: "nearest" });
  }
  return (
    <>
      <Finder typed={typed.trim()} found={found} onFound={setFound} />
      <div className="palette-field">
        <Icon name="search" />
        <input
          role="combobox"
          aria-label={text("palette.label")}
          aria-expanded
          aria-controls={id}
          aria-activedescendant={`${id}-${at}`}
          aria-autocomplete="list"
          placeholder={text("palette.placeholder")}
          autoComplete="off"
          enterKeyHint="go"
          maxLength={typedLengthMax}
          ref={focus}
          value={typed}
          onChange={({ target }) => {
            setTyped(target.value);
            setChosen(null);
          }}
          onKeyDown={onKeyDown}
        />
        <IconButton icon="close" label={text("close")} onPress={onClose} />
      </div>
      <div id={id} role="listbox" className="options" aria-label={text("palette.results")}>
        {destinations.map((destination, index) => (
          <button
            key={destination.href}
            id={`${id}-${index}`}
            type="button"
            role="option"
            tabIndex={-1}
            className="option"
            aria-selected={index === at}
            onPointerMove={() => setChosen(destination.href)}
            onClick={() => go(destination)}
          >
            <Icon name={destination.icon} />
            <bdi>{destination.name}</bdi>
            <bdi className="faint">{destination.context}</bdi>
          </button>
        ))}
      </div>
    </>
  );
}

function focus(field: HTMLInputElement | null): void {
  field?.focus();
}

/** Ctrl+K or Cmd+K always works. The slash only works if no one is typing and no reader uses it for its own search. */
function isShortcut(event: KeyboardEvent): boolean {
  if (event.defaultPrevented || event.altKey) return false;
  if (event.key.toLowerCase() === "k") return event.ctrlKey !== event.metaKey;
  if (event.key !== "/" || event.ctrlKey || event.metaKey) return false;
  const { target } = event;
  const isTyping =
    target instanceof HTMLElement &&
    (target.isContentEditable || /^(input|textarea|select)$/i.test(target.tagName));
  return !isTyping && document.querySelector(".reader, [role=dialog]") === null;
}
