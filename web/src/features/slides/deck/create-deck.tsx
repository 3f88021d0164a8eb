/** Starts a deck from materials, an outline or a prompt. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { useCourse } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { ModelNotice } from "../../language-models/get-course-model.tsx";
import { MaterialPicker } from "../../materials/contents/material-picker.tsx";
import "../messages.ts";

const form = formFor("slides.createDeck", ["title", "prompt", "outline", "slideCount", "theme"]);

export function NewDeckPage() {
  const navigate = useNavigate();
  const { courseId } = useCourse();
  const [materialIds, setMaterialIds] = useState<readonly string[]>([]);
  const [hasOutline, setHasOutline] = useState(false);

  return (
    <section className="stack prose">
      <h2>{text("slides.new")}</h2>
      <ModelNotice courseId={courseId} ability="slides" without={text("slides.withoutModel")} />
      <Form
        form={form}
        draft={`deck:${courseId}`}
        given={{ courseId, materialIds: [...materialIds] }}
        onDone={({ deckId }) =>
          navigate({ to: "/courses/$courseId/slides/$deckId", params: { courseId, deckId } })
        }
      >
        {({ isPending }) => (
          <>
            <TextField {...form.field("title")} label={text("title")} />
            <MaterialPicker courseId={courseId} value={materialIds} onChange={setMaterialIds} />
            <TextField
              {...form.field("prompt")}
              label={text("slides.prompt")}
              hint={text("slides.promptHint")}
              rows={2}
            />
            <Checkbox isSelected={hasOutline} onChange={setHasOutline}>
              {text("slides.ownOutline")}
            </Checkbox>
            {hasOutline && (
              <TextField
                {...form.field("outline")}
                label={text("slides.outline")}
                placeholder={text("slides.outlineExample")}
                hint={text("slides.outlineHint")}
                rows={10}
                isRequired
              />
            )}
            <div className="deck-pair">
              {!hasOutline && (
                <NumberField
                  {...form.field("slideCount")}
                  label={text("slides.slideCount")}
                  defaultValue="12"
                />
              )}
              <Select
                {...form.choice("theme", (value) => text(`slides.theme.${value}`))}
                label={text("slides.theme")}
                defaultValue="ocean"
              />
            </div>
            <div>
              <Button type="submit" look="primary" isPending={isPending}>
                {text("slides.create")}
              </Button>
            </div>
          </>
        )}
      </Form>
    </section>
  );
}
