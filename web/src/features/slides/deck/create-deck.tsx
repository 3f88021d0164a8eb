/** Starts a deck from materials, an outline or a prompt. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { numberIn } from "../../../../../src/base/typed-number.ts";
import { useCommand } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { MaterialPicker } from "../../materials/contents/material-picker.tsx";
import { ModelNotice } from "../../language-models/get-course-model.tsx";
import { type Deck, themeOptions } from "./decks.ts";

export function NewDeckPage() {
  const navigate = useNavigate();
  const { courseId } = useCourse();
  const create = useCommand("slides.createDeck");
  const [materialIds, setMaterialIds] = useState<readonly string[]>([]);
  const [theme, setTheme] = useState<Deck["theme"]>("ocean");
  const [hasOutline, setHasOutline] = useState(false);

  async function send(
    { title = "", prompt, outline, slideCount }: Readonly<Record<string, string>>,
    key: string,
  ) {
    const count = slideCount === undefined ? undefined : numberIn(slideCount);
    const { deckId } = await create.run(
      { courseId, title, prompt, outline, theme, materialIds: [...materialIds], slideCount: count },
      key,
    );
    await navigate({ to: "/courses/$courseId/slides/$deckId", params: { courseId, deckId } });
  }

  return (
    <section className="stack prose">
      <h2>{text("slides.new")}</h2>
      <ModelNotice courseId={courseId} ability="slides" without={text("slides.withoutModel")} />
      <Form draft={`deck:${courseId}`} onSubmit={send}>
        {({ isPending }) => (
          <>
            <TextField name="title" label={text("title")} maxLength={150} isRequired />
            <MaterialPicker courseId={courseId} value={materialIds} onChange={setMaterialIds} />
            <TextField
              name="prompt"
              label={text("slides.prompt")}
              hint={text("slides.promptHint")}
              rows={2}
              maxLength={2_000}
            />
            <Checkbox isSelected={hasOutline} onChange={setHasOutline}>
              {text("slides.ownOutline")}
            </Checkbox>
            {hasOutline && (
              <TextField
                name="outline"
                label={text("slides.outline")}
                placeholder={text("slides.outlineExample")}
                hint={text("slides.outlineHint")}
                rows={10}
                maxLength={100_000}
                isRequired
              />
            )}
            <div className="deck-pair">
              {!hasOutline && (
                <NumberField
                  name="slideCount"
                  label={text("slides.slideCount")}
                  defaultValue="12"
                  min={2}
                  max={500}
                  isRequired
                />
              )}
              <Select
                name="theme"
                label={text("slides.theme")}
                options={themeOptions()}
                value={theme}
                onChange={setTheme}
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
