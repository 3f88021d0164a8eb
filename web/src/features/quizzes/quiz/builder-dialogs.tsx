/** The builder's dialogs: for a part, for points or a draw, for a position, and for a new question. */

import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { courseImages } from "../../../shared/editor/course-images.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { PoolFields } from "../../question-bank/bank/pool-fields.tsx";
import { newItem } from "../../question-bank/editor/blanks.ts";
import { ItemEditor } from "../../question-bank/editor/item-editor.tsx";
import { ItemTitle } from "../../question-bank/item-title.tsx";
import type { ItemPool } from "../../question-bank/item-types.ts";
import type { Part, ShownPart, ShownSlot, Slot } from "./parts.ts";
import { useQuiz } from "./quiz-context.ts";

const moveForm = formFor("quizzes.setQuizParts", [], { position: "number" });
const partForm = formFor("quizzes.setQuizParts", ["parts.title", "parts.instructions", "parts.shuffle"]);
const slotForm = formFor("quizzes.setQuizParts", ["parts.slots.points", "parts.slots.draw.count"]);

interface Saving<Value> {
  readonly onSave: (value: Value) => Promise<unknown>;
  readonly onClose: () => void;
}

/** `part` is null for a new one. */
export function PartDialog({
  part,
  onSave,
  onClose,
}: Saving<Omit<Part, "slots">> & { readonly part: ShownPart | null }) {
  const { courseId } = useQuiz();
  const { quizId } = useQuiz();
  return (
    <FormDialog
      form={partForm}
      title={text(part === null ? "builder.addPart" : "builder.editPart")}
      draft={`quiz-part:${quizId}:${part?.partId ?? "new"}`}
      onSubmit={(values) => onSave({ title: "", instructions: "", shuffle: false, ...values })}
      onClose={onClose}
    >
      <TextField
        {...partForm.field("title")}
        label={text("title")}
        defaultValue={part?.title ?? ""}
        autoFocus
      />
      <RichTextField
        {...partForm.field("instructions")}
        label={text("quiz.field.instructions")}
        rows={3}
        defaultValue={part?.instructions ?? ""}
        images={courseImages(courseId)}
      />
      <Checkbox {...partForm.field("shuffle")} defaultSelected={part?.shuffle === true}>
        {text("builder.shuffle")}
      </Checkbox>
    </FormDialog>
  );
}

/** `slot` is null for a new draw. */
export function SlotDialog({ slot, onSave, onClose }: Saving<Slot> & { readonly slot: ShownSlot | null }) {
  const { quizId, courseId } = useQuiz();
  const itemId = slot?.itemId ?? null;
  const [pool, setPool] = useState<ItemPool>(slot?.draw?.pool ?? { category: [], tags: [] });
  return (
    <FormDialog
      form={slotForm}
      title={
        <ItemTitle
          title={slot?.item?.title ?? text(slot === null ? "builder.addDraw" : "builder.editDraw")}
        />
      }
      draft={`quiz-slot:${quizId}:${itemId ?? slot?.slotId ?? "new"}`}
      onSubmit={({ points = 1, count }) =>
        onSave({
          itemId,
          points,
          draw: itemId === null ? { pool, count } : null,
        })
      }
      onClose={onClose}
    >
      {itemId === null && (
        <>
          <p className="soft">{text("builder.drawHint")}</p>
          <PoolFields courseId={courseId} pool={pool} onChange={setPool} />
          <NumberField
            {...slotForm.field("count")}
            label={text("builder.count")}
            defaultValue={String(slot?.draw?.count ?? 1)}
          />
        </>
      )}
      <NumberField
        {...slotForm.field("points")}
        label={text(itemId === null ? "builder.pointsPerItem" : "quiz.field.points")}
        defaultValue={String(slot?.points ?? 1)}
        autoFocus={itemId !== null}
      />
    </FormDialog>
  );
}

/** Asks for a position from 1 to `count`. */
export function MoveDialog({
  name,
  count,
  onSave,
  onClose,
}: Saving<number> & { readonly name: string; readonly count: number }) {
  const { quizId } = useQuiz();
  return (
    <FormDialog
      form={moveForm}
      title={<ItemTitle title={name} />}
      submitLabel={text("builder.move")}
      draft={`quiz-move:${quizId}:${name}`}
      onSubmit={({ position }) => onSave(position)}
      onClose={onClose}
    >
      <NumberField
        {...moveForm.field("position")}
        label={text("builder.position", { last: count })}
        min={1}
        max={count}
        autoFocus
        isRequired
      />
    </FormDialog>
  );
}

/** Adds a question to the bank, and then to the quiz. */
export function NewItemDialog({
  onAdd,
  onClose,
}: {
  readonly onAdd: (slot: Slot) => void;
  readonly onClose: () => void;
}) {
  const { quizId, courseId } = useQuiz();
  const create = useCommand("question-bank.createItem");
  return (
    <Dialog title={text("builder.newItem")} isOpen onClose={onClose}>
      <div className="quiz-wide">
        <ItemEditor
          courseId={courseId}
          draft={`quiz-item:${quizId}`}
          item={newItem([])}
          submitLabel={text("builder.addItem")}
          onCancel={onClose}
          onSave={async (item) => {
            const { itemId, points } = await create.run({ courseId, ...item });
            onAdd({ itemId, points, draw: null });
            onClose();
          }}
        />
      </div>
    </Dialog>
  );
}
