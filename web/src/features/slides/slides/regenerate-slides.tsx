/** Asks what should be different before slides are written again. */
import { useCommand } from "../../../client/data.ts";
import { Dialog } from "../../../ui/dialog.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { ModelNotice, useHasChatModel } from "../../language-models/get-course-model.tsx";
import type { Deck } from "../deck/decks.ts";

interface RegenerateProps {
  readonly deck: Deck;
  readonly slideIds: string[];
  readonly onClose: () => void;
}

export function RegenerateDialog({ deck: { deckId, courseId }, slideIds, onClose }: RegenerateProps) {
  const regenerate = useCommand("slides.regenerateSlides");
  const hasModel = useHasChatModel(courseId, "slides");
  return (
    <Dialog title={text("slides.regenerateSome", { count: slideIds.length })} isOpen onClose={onClose}>
      <Form
        draft={`deck-wish:${deckId}`}
        onSubmit={({ wish }, key) => regenerate.run({ deckId, slideIds, wish }, key).then(onClose)}
      >
        {({ isPending }) => (
          <>
            <p>{text("slides.regenerateHint")}</p>
            {hasModel && <TextField name="wish" label={text("slides.wish")} maxLength={500} autoFocus />}
            <ModelNotice courseId={courseId} ability="slides" without={text("slides.withoutModel")} />
            <DialogActions isPending={isPending} onCancel={onClose}>
              {text("slides.regenerate")}
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
