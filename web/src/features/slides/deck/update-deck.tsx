/** The title and theme of a deck. */

import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import type { Deck } from "./decks.ts";
import "../messages.ts";

const form = formFor("slides.updateDeck", ["title", "theme"]);

export function DeckSettings({ deck, onClose }: { readonly deck: Deck; readonly onClose: () => void }) {
  const { deckId, version } = deck;
  return (
    <FormDialog
      form={form}
      title={text("slides.settings")}
      onClose={onClose}
      draft={`deck-settings:${deckId}`}
      version={version}
      given={{ deckId, version }}
    >
      <TextField {...form.field("title")} label={text("title")} defaultValue={deck.title} />
      <Select
        {...form.choice("theme", (value) => text(`slides.theme.${value}`))}
        label={text("slides.theme")}
        defaultValue={deck.theme}
      />
    </FormDialog>
  );
}
