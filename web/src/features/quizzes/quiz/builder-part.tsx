/** One part in the builder, with its questions and draws. */

import { useId, useState } from "react";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { ItemPicker } from "../../question-bank/bank/item-picker.tsx";
import { ItemTitle } from "../../question-bank/item-title.tsx";
import { MoveDialog, NewItemDialog, PartDialog, SlotDialog } from "./builder-dialogs.tsx";
import {
  moved,
  type Part,
  type ShownPart,
  type ShownSlot,
  type Slot,
  withSlotAt,
  withSlotMoved,
} from "./parts.ts";
import { useQuiz } from "./quiz-context.ts";
import "../../question-bank/bank/messages.ts";

export interface Builder {
  readonly parts: readonly ShownPart[];
  /** Whether questions and points are fixed. */
  readonly isLocked: boolean;
  /** For dialogs, which show their own errors. */
  save(parts: readonly Part[]): Promise<unknown>;
  /** With a message, people can undo it. */
  change(parts: readonly Part[], message?: string): void;
}

interface PartProps {
  readonly part: ShownPart;
  readonly builder: Builder;
}

function changed({ part, builder }: PartProps, changes: Partial<Part>): Part[] {
  return builder.parts.map((each) => (each === part ? { ...each, ...changes } : each));
}

function arranging(
  ends: { isFirst: boolean; isLast: boolean },
  move: (by: -1 | 1) => void,
  remove: () => void,
): MenuAction[] {
  return [
    ...(ends.isFirst ? [] : [{ id: "up", label: text("builder.up"), run: () => move(-1) }]),
    ...(ends.isLast ? [] : [{ id: "down", label: text("builder.down"), run: () => move(1) }]),
    { id: "remove", label: text("remove"), isDangerous: true, run: remove },
  ];
}

export function BuilderPart(props: PartProps) {
  const { part, builder } = props;
  const { parts, isLocked, save, change } = builder;
  const headingId = useId();
  const { courseId } = useQuiz();
  const [dialog, open] = useState<"part" | "bank" | "draw" | "item" | null>(null);
  const close = () => open(null);
  const adding = (slots: Slot[]) => changed(props, { slots: [...part.slots, ...slots] });
  const name =
    part.title ||
    (parts.length === 1 ? text("quiz.tab.questions") : text("builder.part", { number: part.partId }));
  const buttons = !isLocked && (
    <div className="row">
      <Button icon="plus" onPress={() => open("item")}>
        {text("builder.newItem")}
      </Button>
      <Button icon="book" onPress={() => open("bank")}>
        {text("builder.fromBank")}
      </Button>
      <Button icon="again" onPress={() => open("draw")}>
        {text("builder.addDraw")}
      </Button>
    </div>
  );
  const arrange = arranging(
    { isFirst: part === parts[0], isLast: part === parts.at(-1) },
    (by) => change(moved(parts, part, by)),
    () =>
      change(
        parts.filter((each) => each !== part),
        text("builder.removed", { name }),
      ),
  );
  return (
    <section className="section" aria-labelledby={headingId}>
      <div className="row">
        <h2 id={headingId} className="grow">
          {name}
        </h2>
        {part.shuffle && <Badge>{text("builder.shuffled")}</Badge>}
        <IfOpen>
          <Button look="quiet" aria-describedby={headingId} onPress={() => open("part")}>
            {text("builder.editPart")}
          </Button>
        </IfOpen>
        {!isLocked && parts.length > 1 && <Menu label={text("actionsFor", { name })} actions={arrange} />}
      </div>
      {part.instructions !== "" && <Markdown source={part.instructions} />}
      {part.slots.length === 0 ? (
        <EmptyState icon="task" title={text("builder.none")} hint={text("builder.noneHint")}>
          {buttons}
        </EmptyState>
      ) : (
        <>
          <ol className="list">
            {part.slots.map((slot) => (
              <SlotRow key={slot.itemId ?? slot.slotId} {...props} slot={slot} />
            ))}
          </ol>
          {buttons}
        </>
      )}
      {dialog === "part" && (
        <PartDialog part={part} onSave={(fields) => save(changed(props, fields))} onClose={close} />
      )}
      {dialog === "draw" && (
        <SlotDialog slot={null} onSave={(slot) => save(adding([slot]))} onClose={close} />
      )}
      {dialog === "item" && <NewItemDialog onAdd={(slot) => change(adding([slot]))} onClose={close} />}
      {dialog === "bank" && (
        <ItemPicker
          courseId={courseId}
          excludedIds={parts.flatMap(({ slots }) => slots.flatMap(({ itemId }) => itemId ?? []))}
          onPick={(items) =>
            save(adding(items.map(({ itemId, points }) => ({ itemId, points, draw: null }))))
          }
          onClose={close}
        />
      )}
    </section>
  );
}

function SlotRow({ slot, ...props }: PartProps & { readonly slot: ShownSlot }) {
  const { part, builder } = props;
  const { parts, isLocked, save, change } = builder;
  const { item, draw } = slot;
  const { courseId } = useQuiz();
  const [isEditing, setEditing] = useState(false);
  const [isMoving, setMoving] = useState(false);
  const replacing = (slots: Slot[]) =>
    changed(props, { slots: part.slots.flatMap((each) => (each === slot ? slots : each)) });
  const places = parts.flatMap(({ slots }) =>
    slots.flatMap((each) => Array.from({ length: each.draw?.count ?? 1 }, () => each)),
  );
  const count = draw?.count ?? 1;
  const first = places.indexOf(slot) + 1;
  const name = item?.title ?? text("builder.draw", { count });
  const points = text(count > 1 ? "builder.pointsEach" : "quiz.points", { count: slot.points });
  const edit = {
    id: "edit",
    label: text(draw === null ? "builder.editPoints" : "builder.editDraw"),
    run: () => setEditing(true),
  };
  const moveTo =
    places.length > count ? [{ id: "move", label: text("builder.moveTo"), run: () => setMoving(true) }] : [];
  const arrange = arranging(
    { isFirst: slot === parts[0]?.slots[0], isLast: slot === parts.at(-1)?.slots.at(-1) },
    (by) => change(withSlotMoved(parts, slot, by)),
    () => change(replacing([]), text("builder.removed", { name })),
  );
  return (
    <li>
      <span className="quiz-place number faint">{count === 1 ? first : `${first}–${first + count - 1}`}</span>
      <div className="grow">
        {item === null ? (
          <p className="item-title">{name}</p>
        ) : (
          <PlaceLink className="item-title" href={`/courses/${courseId}/question-bank/${slot.itemId}`}>
            <ItemTitle title={name} />
          </PlaceLink>
        )}
        <p className="faint">{item === null ? poolText(slot) : text(`bank.type.${item.type}`)}</p>
      </div>
      {(slot.poolSize ?? count) < count && <Badge tone="danger">{text("builder.tooFew")}</Badge>}
      {isLocked ? (
        <span className="number soft">{points}</span>
      ) : (
        <span className="row">
          <Button look="quiet" onPress={edit.run}>
            {points}
          </Button>
          <Menu label={text("actionsFor", { name })} actions={[edit, ...moveTo, ...arrange]} />
        </span>
      )}
      {isMoving && (
        <MoveDialog
          name={name}
          count={places.length}
          onSave={(position) => save(withSlotAt(parts, slot, places[position - 1] ?? slot))}
          onClose={() => setMoving(false)}
        />
      )}
      {isEditing && (
        <SlotDialog
          slot={slot}
          onSave={(next) => save(replacing([next]))}
          onClose={() => setEditing(false)}
        />
      )}
    </li>
  );
}

function poolText({ draw, poolSize }: ShownSlot): string {
  const { category = [], tags = [], type, difficulty } = draw?.pool ?? {};
  return [
    category.join(" › ") || text("builder.wholeBank"),
    ...tags,
    type && text(`bank.type.${type}`),
    difficulty && text(`bank.difficulty.${difficulty}`),
    text("builder.poolSize", { count: poolSize ?? 0 }),
  ]
    .filter(Boolean)
    .join(" · ");
}
