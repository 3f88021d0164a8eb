/**
 * Keeps people's place in every list. When a row is removed or moves elsewhere, the browser drops the focus, and the
 * keyboard would start again at the top of the page.
 */
import { useEffect } from "react";

const rows = "li, tr, fieldset, section";
const menuButton = "button[aria-haspopup=true]";
/** These give the focus back when they close, if its element is still there. */
const overlays = "[role=dialog], [role=alertdialog], [role=menu]";

/** Where the focus was. It's noted early, because a removed element has no neighbors. */
interface Place {
  readonly control: HTMLElement;
  readonly pathname: string;
  readonly isByKeyboard: boolean;
  /** Where to go instead, nearest first: the rows next to it, then what was around it. */
  readonly nearby: readonly HTMLElement[];
}

export function useKeptFocus(): void {
  useEffect(() => {
    let place: Place | null = null;
    let frame = 0;
    function note({ target }: FocusEvent) {
      if (target instanceof HTMLElement && target.closest(overlays) === null) place = placeOf(target);
    }
    function restore() {
      if (place === null || document.activeElement !== document.body) return;
      const lost = place;
      place = null;
      if (lost.pathname === location.pathname) focusNear(lost);
    }
    const observer = new MutationObserver(() => {
      if (place === null || place.control.isConnected) return;
      // Wait a frame, so that pages that move the focus themselves go first.
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(restore);
    });
    observer.observe(document.body, { childList: true, subtree: true });
    document.addEventListener("focusin", note);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
      document.removeEventListener("focusin", note);
    };
  }, []);
}

function placeOf(control: HTMLElement): Place | null {
  const isInList = control.closest("li, tr") !== null || control.matches(menuButton);
  if (!isInList || control.closest("main") === null) return null;
  const nearby: (Element | null)[] = [];
  for (let part: Element | null = control; part?.matches("main, main *"); part = part.parentElement) {
    nearby.push(part);
    if (part.matches(rows))
      nearby.push(
        ...[part.nextElementSibling, part.previousElementSibling].filter((row) => row?.matches(rows)),
      );
  }
  return {
    control,
    pathname: location.pathname,
    isByKeyboard: control.matches(":focus-visible"),
    nearby: nearby.filter((part) => part instanceof HTMLElement),
  };
}

function focusNear({ control, nearby, isByKeyboard }: Place): void {
  const part = nearby.find(({ isConnected }) => isConnected);
  // Never another row's own button: the next Enter could remove that row too.
  const menu = part?.matches(rows) ? part.querySelector<HTMLElement>(menuButton) : null;
  const target = movedCopyOf(control) ?? menu ?? part;
  if (target === undefined) return;
  if (target.tabIndex < 0 && !target.hasAttribute("tabindex")) {
    target.tabIndex = -1;
    target.addEventListener("blur", () => target.removeAttribute("tabindex"), { once: true });
  }
  target.focus({ preventScroll: !isByKeyboard });
}

/** The same link or menu, in a row that has moved to another list. */
function movedCopyOf(control: HTMLElement): HTMLElement | undefined {
  const [kind, name] = control.matches(menuButton) ? [menuButton, "aria-label"] : ["a", "href"];
  const value = control.getAttribute(name);
  if (value === null) return undefined;
  const all = document.querySelectorAll<HTMLElement>(`main ${kind}`);
  return [...all].find((each) => each.getAttribute(name) === value);
}
