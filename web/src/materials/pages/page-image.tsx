/** Asks for the description of an image, for people who can't see it. */

import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { useText } from "../../ui/text.ts";
import { PatientImage } from "../material/patient-image.tsx";
import "../messages.ts";

export interface PageImageDialogProps {
  /** The new image; null while the dialog is closed. */
  readonly image: { readonly url: string | null } | null;
  /** Gets an empty description for images that are only decoration. */
  readonly onDescribed: (alt: string) => void;
}

export function PageImageDialog({ image, onDescribed }: PageImageDialogProps) {
  const text = useText();
  const [isDecorative, setDecorative] = useState(false);
  const [alt, setAlt] = useState("");
  /** Escape keeps the image and what was typed so far. */
  function finish() {
    onDescribed(isDecorative ? "" : alt.replace(/[[\]\n]/g, " ").trim());
  }
  return (
    <Dialog title={text("image.title")} isOpen={image !== null} onClose={finish}>
      {image && (
        <Form draft={null} onSubmit={async () => finish()}>
          {() => (
            <>
              {image.url !== null && <PatientImage className="image-asked" src={image.url} alt="" />}
              {!isDecorative && (
                <TextField
                  label={text("description")}
                  hint={text("image.altHint")}
                  name="alt"
                  value={alt}
                  onChange={setAlt}
                  maxLength={500}
                  isRequired
                  autoFocus
                />
              )}
              <Checkbox isSelected={isDecorative} onChange={setDecorative}>
                {text("image.decorative")}
              </Checkbox>
              <div className="dialog-actions">
                <Button type="submit" look="primary">
                  {text("image.insert")}
                </Button>
              </div>
            </>
          )}
        </Form>
      )}
    </Dialog>
  );
}
