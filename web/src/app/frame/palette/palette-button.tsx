/** Opens the command palette. It looks like a search box in the menu, and like an icon on a phone. */
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import { openPalette } from "./palette.tsx";

export function PaletteButton() {
  return (
    <button
      type="button"
      className="palette-button"
      aria-haspopup="dialog"
      aria-keyshortcuts="/ Control+K Meta+K"
      aria-label={text("search.label")}
      onClick={openPalette}
    >
      <Icon name="search" />
      <span>{text("search.label")}</span>
      <span className="palette-key" aria-hidden="true">
        /
      </span>
    </button>
  );
}
