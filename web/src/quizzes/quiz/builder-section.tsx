/** One section in the builder, with its questions and draws. */

import { useId, useState } from "react";
import { ItemPicker } from "../../items/bank/item-picker.tsx";
import { ItemTitle } from "../../items/item-title.tsx";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { Button } from "../../ui/button.tsx";
import { Menu, type MenuAction } from "../../ui/menu.tsx";
import { Badge, EmptyState } from "../../ui/pieces.tsx";
import { text, useText } from "../../ui/text.ts";
import { MoveDialog, NewItemDialog, SectionDialog, SlotDialog } from "./builder-dialogs.tsx";
import { useQuiz } from "./quiz-context.ts";
import {
  moved,
  type Section,
  type ShownSection,
  type ShownSlot,
  type Slot,
  withSlotAt,
  withSlotMoved,
} from "./sections.ts";
import "../../items/bank/messages.ts";

export interface Builder {
  readonly sections: readonly ShownSection[];
  /** Whether questions and points are fixed. */
  readonly isLocked: boolean;
  /** For dialogs, which show their own errors. */
  save(sections: readonly Section[]): Promise<unknown>;
  /** With a message, people can undo it. */
  change(sections: readonly Section[], message?: string): void;
}

interface SectionProps {
  readonly section: ShownSection;
  readonly builder: Builder;
}

function changed({ section, builder }: SectionProps, changes: Partial<Section>): Section[] {
  return builder.sections.map((each) => (each === section ? { ...each, ...changes } : each));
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

export function BuilderSection(props: SectionProps) {
  const { section, builder } = props;
  const { sections, isLocked, save, change } = builder;
  const text = useText();
  const headingId = useId();
  const { courseId } = useQuiz();
  const [dialog, open] = useState<"section" | "bank" | "draw" | "item" | null>(null);
  const close = () => open(null);
  const adding = (slots: Slot[]) => changed(props, { slots: [...section.slots, ...slots] });
  const name =
    section.title ||
    (sections.length === 1
      ? text("quiz.tab.questions")
      : text("builder.section", { number: section.sectionId }));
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
    { isFirst: section === sections[0], isLast: section === sections.at(-1) },
    (by) => change(moved(sections, section, by)),
    () =>
      change(
        sections.filter((each) => each !== section),
        text("builder.removed", { name }),
      ),
  );
  return (
    <section className="section" aria-labelledby={headingId}>
      <div className="row">
        <h2 id={headingId} className="grow">
          {name}
        </h2>
        {section.shuffle && <Badge>{text("builder.shuffled")}</Badge>}
        <IfOpen>
          <Button look="quiet" aria-describedby={headingId} onPress={() => open("section")}>
            {text("builder.editSection")}
          </Button>
        </IfOpen>
        {!isLocked && sections.length > 1 && <Menu label={text("actionsFor", { name })} actions={arrange} />}
      </div>
      {section.instructions !== "" && <Markdown source={section.instructions} />}
      {section.slots.length === 0 ? (
        <EmptyState icon="task" title={text("builder.none")} hint={text("builder.noneHint")}>
          {buttons}
        </EmptyState>
      ) : (
        <>
          <ol className="list">
            {section.slots.map((slot) => (
              <SlotRow key={slot.itemId ?? slot.slotId} {...props} slot={slot} />
            ))}
          </ol>
          {buttons}
        </>
      )}
      {dialog === "section" && (
        <SectionDialog section={section} onSave={(fields) => save(changed(props, fields))} onClose={close} />
      )}
      {dialog === "draw" && (
        <SlotDialog slot={null} onSave={(slot) => save(adding([slot]))} onClose={close} />
      )}
      {dialog === "item" && <NewItemDialog onAdd={(slot) => change(adding([slot]))} onClose={close} />}
      {dialog === "bank" && (
        <ItemPicker
          courseId={courseId}
          excludedIds={sections.flatMap(({ slots }) => slots.flatMap(({ itemId }) => itemId ?? []))}
          onPick={(items) =>
            save(adding(items.map(({ itemId, points }) => ({ itemId, points, draw: null }))))
          }
          onClose={close}
        />
      )}
    </section>
  );
}

function SlotRow({ slot, ...props }: SectionProps & { readonly slot: ShownSlot }) {
  const { section, builder } = props;
  const { sections, isLocked, save, change } = builder;
  const { item, draw } = slot;
  const text = useText();
  const { courseId } = useQuiz();
  const [isEditing, setEditing] = useState(false);
  const [isMoving, setMoving] = useState(false);
  const replacing = (slots: Slot[]) =>
    changed(props, { slots: section.slots.flatMap((each) => (each === slot ? slots : each)) });
  const places = sections.flatMap(({ slots }) =>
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
    { isFirst: slot === sections[0]?.slots[0], isLast: slot === sections.at(-1)?.slots.at(-1) },
    (by) => change(withSlotMoved(sections, slot, by)),
    () => change(replacing([]), text("builder.removed", { name })),
  );
  return (
    <li>
      <span className="quiz-place number faint">{count === 1 ? first : `${first}–${first + count - 1}`}</span>
      <div className="grow">
        {item === null ? (
          <p className="item-title">{name}</p>
        ) : (
          <PlaceLink className="item-title" href={`/courses/${courseId}/items/${slot.itemId}`}>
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
          onSave={(position) => save(withSlotAt(sections, slot, places[position - 1] ?? slot))}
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
