/** What a page says, and which of it people can't read in full. */
import type { Page } from "playwright-core";

export interface PageText {
  readonly text: string;
  /** Whether a part of it is hidden by a box around it, or sticks out of its button or the screen. */
  readonly isCutOff: boolean;
}

/** The visible texts and labels of a page, without content that names its own language, and without code. */
export function textsOf(page: Page): Promise<PageText[]> {
  // A string, because this file is compiled without the types of the browser.
  return page.evaluate<PageText[]>(`(() => {
    const skipped = "body [lang], script, code, pre, kbd, math, textarea, .textLayer, .avatar";
    const isShown = (element) => element.checkVisibility() && !element.closest(skipped);

    function isCutOff(node) {
      const range = document.createRange();
      range.selectNode(node);
      const text = range.getBoundingClientRect();
      for (let box = node.parentElement; box !== null; box = box.parentElement) {
        const { overflowX, clipPath } = getComputedStyle(box);
        const { left, right, width } = box.getBoundingClientRect();
        const isForScreenReaders = clipPath !== "none" || (overflowX !== "visible" && width <= 1);
        if (isForScreenReaders || overflowX === "auto" || overflowX === "scroll") return false;
        // These are previews, which end with an ellipsis in English too.
        if (box.matches(".calendar-chip-text, .annotation-facts")) return false;
        const isLimit = overflowX !== "visible" || box.matches("html, .button, .badge, .bar-link");
        if (isLimit && (text.left < left - 2 || text.right > right + 2)) return true;
      }
      return false;
    }

    const texts = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode())
      if (node.data.trim() !== "" && isShown(node.parentElement))
        texts.push({ text: node.data.trim(), isCutOff: isCutOff(node) });
    for (const name of ["aria-label", "placeholder", "title", "alt"])
      for (const element of document.querySelectorAll("[" + name + "]"))
        if (isShown(element)) texts.push({ text: element.getAttribute(name), isCutOff: false });
    return texts;
  })()`);
}
