/** One draft at a time, next to its source. Single keys decide, but only while the focus is here (WCAG 2.1.4). */

import { type KeyboardEvent, useEffect, useRef, useState } from "react";
import type { CommandInput, ReadOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { keyInReadingOrder } from "../../../ui/reading-order.ts";
import { text } from "../../../ui/text.ts";
import { ItemEditor } from "../editor/item-editor.tsx";
import { ItemSummary } from "../item-summary.tsx";
import type { NewItem } from "../item-types.ts";
import { DraftSource } from "./draft-source.tsx";

export type Generation = ReadOutput<"question-bank.getGeneration">;
type Decision = CommandInput<"question-bank.reviewDraft">["decision"];

const keys = { accept: "A", edit: "E", replace: "R", reject: "X", undo: "U" } as const;
type Action = keyof typeof keys;
const tones = { waiting: "warm", accepted: "good", rejected: "danger" } as const;

export function Review({ generation: { courseId, drafts, images } }: { readonly generation: Generation }) {
  const isOpen = useIsOpen();
  const { run, error, isPending } = useCommand("question-bank.reviewDraft");
  const nextWaiting = (after: number) =>
    [...drafts.keys()]
      .filter((each) => each !== after && drafts[each]?.state === "waiting")
      .sort((a, b) => Number(a < after) - Number(b < after))[0];
  // Past the end, it shows the last draft until the next one arrives.
  const [wantedAt, setAt] = useState(() => nextWaiting(-1) ?? 0);
  const [isEditing, setEditing] = useState(false);
  const [decidedAt, setDecidedAt] = useState(-1);
  const heading = useRef<HTMLHeadingElement>(null);
  const at = Math.min(wantedAt, drafts.length - 1);
  const draft = drafts[at];
  const waitingId = draft?.state === "waiting" && !isEditing ? draft.draftId : null;
  useEffect(() => {
    if (waitingId !== null) heading.current?.focus();
  }, [waitingId]);
  if (draft === undefined) return null;
  const { draftId, state, item, source, model, itemId } = draft;
  // Undo applies to the last decided draft if this one still waits, because people only notice a mistake after the page has moved on.
  const undoAt = state === "waiting" ? decidedAt : at;
  const toUndo = drafts[undoAt]?.state === "waiting" ? undefined : drafts[undoAt];
  const offered: Action[] = state === "waiting" ? ["accept", "edit", "replace", "reject"] : [];
  if (toUndo !== undefined) offered.push("undo");
  const actions = isOpen ? offered : [];

  async function decide(decision: Decision, edited?: NewItem) {
    const isUndo = decision === "undo" && toUndo !== undefined;
    await run({ draftId: isUndo ? toUndo.draftId : draftId, decision, ...(edited && { item: edited }) });
    setEditing(false);
    setDecidedAt(isUndo ? -1 : at);
    setAt(isUndo ? undoAt : (nextWaiting(at) ?? drafts.length));
  }

  function act(action: Action) {
    if (isPending) return;
    // The pressed button is about to disappear.
    heading.current?.focus({ preventScroll: true });
    if (action === "edit") setEditing(true);
    else decide(action).catch(() => null);
  }

  function onKeyDown(event: KeyboardEvent) {
    // A key that is held down must not accept questions that no one has seen.
    if (isEditing || event.repeat || event.ctrlKey || event.metaKey || event.altKey) return;
    const action = actions.find((each) => keys[each] === event.key.toUpperCase());
    const arrow = keyInReadingOrder(event.key);
    const to = at + Number(arrow === "ArrowRight") - Number(arrow === "ArrowLeft");
    if (action === undefined && (to === at || drafts[to] === undefined)) return;
    event.preventDefault();
    heading.current?.focus();
    if (action === undefined) setAt(to);
    else act(action);
  }

  const title = (
    <div className="row row-apart">
      <h2 ref={heading} tabIndex={-1}>
        {text("generation.position", { number: at + 1, total: drafts.length })}
      </h2>
      <Badge tone={tones[state]}>{text(`generation.state.${state}`)}</Badge>
    </div>
  );
  if (isEditing)
    return (
      <div className="stack generation-review">
        <DraftSource source={source} />
        <div className="stack">
          {title}
          <ItemEditor
            courseId={courseId}
            draft={`item-draft:${draftId}`}
            item={item}
            images={images}
            autoFocus
            submitLabel={text("generation.saveAndAccept")}
            onSave={(edited) => decide("accept", edited)}
            onCancel={() => setEditing(false)}
          />
        </div>
      </div>
    );
  return (
    <section
      className="stack generation-review"
      aria-label={text("generation.questions")}
      tabIndex={-1}
      onKeyDownCapture={onKeyDown}
    >
      <div className="generation-steps">
        {drafts.map((each, index) => (
          <button
            key={each.draftId}
            type="button"
            data-state={each.state}
            aria-current={index === at}
            aria-label={text("generation.step", {
              number: index + 1,
              state: text(`generation.state.${each.state}`),
            })}
            onClick={() => setAt(index)}
          >
            {each.state === "waiting" ? (
              index + 1
            ) : (
              <Icon name={each.state === "accepted" ? "check" : "close"} />
            )}
          </button>
        ))}
      </div>
      <div className="generation-columns">
        <div className="card stack">
          {title}
          <ItemSummary key={draftId} content={item.content} images={images} />
          <p className="field-label">{text("generation.keySource")}</p>
          <p dir="auto">
            <q>{source.quote}</q>
          </p>
          <p className="faint">
            {model === null ? text("generation.fromText") : text("generation.byModel", { model })}
          </p>
        </div>
        <DraftSource key={draftId} source={source} />
      </div>
      <ErrorNotice error={error} />
      <div className="row generation-actions">
        {actions.map((action) => (
          <Button key={action} look={action === "accept" ? "primary" : "plain"} onPress={() => act(action)}>
            {text(`generation.${action}`)} <kbd>{keys[action]}</kbd>
          </Button>
        ))}
        {itemId !== null && (
          <PlaceLink href={`/courses/${courseId}/question-bank/${itemId}`}>
            {text("generation.inBank")}
          </PlaceLink>
        )}
        <span className="faint generation-arrows">{text("generation.arrows")}</span>
      </div>
    </section>
  );
}
