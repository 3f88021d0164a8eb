/** Asks what should be different before slides are written again. */

import { FormDialog } from "../../../shared/form-dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { ModelNotice, useHasChatModel } from "../../language-models/get-course-model.tsx";
import type { Deck } from "../deck/decks.ts";

const form = formFor("slides.regenerateSlides", ["wish"]);

interface RegenerateProps {
  readonly deck: Deck;
  readonly slideIds: string[];
  readonly onClose: () => void;
}

export function RegenerateDialog({ deck: { deckId, courseId }, slideIds, onClose }: RegenerateProps) {
  const hasModel = useHasChatModel(courseId, "slides");
  return (
    <FormDialog
      form={form}
      title={text("slides.regenerateSome", { count: slideIds.length })}
      onClose={onClose}
      submitLabel={text("slides.regenerate")}
      draft={`deck-wish:${deckId}`}
      given={{ deckId, slideIds }}
    >
      <p>{text("slides.regenerateHint")}</p>
      {hasModel && <TextField {...form.field("wish")} label={text("slides.wish")} autoFocus />}
      <ModelNotice courseId={courseId} ability="slides" without={text("slides.withoutModel")} />
    </FormDialog>
  );
}
