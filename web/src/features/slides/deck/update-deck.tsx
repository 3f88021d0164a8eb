/** The title and theme of a deck. */
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { Dialog } from "../../../ui/dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { type Deck, themeOptions } from "./decks.ts";

export function DeckSettings({ deck, onClose }: { readonly deck: Deck; readonly onClose: () => void }) {
  const update = useCommand("slides.updateDeck");
  const [theme, setTheme] = useState(deck.theme);
  const { deckId, version } = deck;
  return (
    <Dialog title={text("slides.settings")} isOpen onClose={onClose}>
      <Form
        draft={`deck-settings:${deckId}`}
        version={version}
        onSubmit={({ title }, key) => update.run({ deckId, version, title, theme }, key).then(onClose)}
      >
        {({ isPending }) => (
          <>
            <TextField
              name="title"
              label={text("title")}
              defaultValue={deck.title}
              maxLength={150}
              isRequired
            />
            <Select
              name="theme"
              label={text("slides.theme")}
              options={themeOptions()}
              value={theme}
              onChange={setTheme}
            />
            <DialogActions isPending={isPending} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}
