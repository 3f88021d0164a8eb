/** The editor for all types of questions, next to a preview that people can answer. */

import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { type ReactNode, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { imageIdsIn } from "../../../../../src/shared/questions/image-ids.ts";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { readQuery } from "../../../client/data.ts";
import type { SurfaceHandle } from "../../../shared/editor/surface.ts";
import { type CriterionDraft, draftsOf, inputOf } from "../../../shared/grading/rubric-draft.ts";
import { Button } from "../../../ui/button.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { useKeptState } from "../../../ui/forms/draft.tsx";
import { Form, notSent } from "../../../ui/forms/form.tsx";
import { DraftContext } from "../../../ui/forms/kept-field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { type ItemImage, itemTypes, type NewItem } from "../item-types.ts";
import { withType } from "./blanks.ts";
import { FeedbackFields, FilingFields, GradingFields, ParameterFields } from "./further-fields.tsx";
import { withGap } from "./gap-fields.tsx";
import { MarkdownField } from "./markdown-field.tsx";
import { joinPairs, splitPairs } from "./pairs.ts";
import { EditorContext, field, type Slot } from "./slot.ts";
import { ProblemList, TryIt, tryItem, useTrial } from "./try-item.tsx";
import { TypeFields } from "./type-fields.tsx";
import "../bank/messages.ts";
import "../../../shared/grading/grading.css";

export interface ItemEditorProps {
  readonly courseId: string;
  /** The name under which unsaved changes are kept. */
  readonly draft: string;
  readonly item: NewItem;
  /** The question's images, shown until the editor has loaded them itself. */
  readonly images?: readonly ItemImage[];
  /** The version, if the item is already in the question bank. Its type can't be changed. */
  readonly version?: number;
  /** Puts the cursor in the question's text. */
  readonly autoFocus?: boolean;
  readonly submitLabel: string;
  /** Also gets the version that the changes started from. */
  readonly onSave: (item: NewItem, version: number) => Promise<unknown>;
  readonly onCancel: () => void;
  /** Goes next to the buttons. */
  readonly children?: ReactNode;
}

/** The rubric's editor keeps its numbers as typed. */
interface Editing {
  readonly item: NewItem;
  readonly rubric: CriterionDraft[];
}

function editingOf({ content, title, category, tags, difficulty, points }: NewItem): Editing {
  return {
    item: { content: splitPairs(content), title, category, tags, difficulty, points },
    rubric: draftsOf({ criteria: content.rubric }),
  };
}

export function ItemEditor(props: ItemEditorProps) {
  const { courseId, draft, version, item: saved } = props;
  const [editing, setEditing, seenVersion] = useKeptState<Editing>({
    name: draft,
    version,
    field: "item",
    initial: () => editingOf(saved),
    parse(kept) {
      const content = (kept as Partial<Editing> | undefined)?.item?.content;
      return content && Object.keys(saved.content).every((name) => name in content)
        ? (kept as Editing)
        : null;
    },
  });
  const whole: Slot<Editing> = { value: editing, set: setEditing, path: "" };
  const item = { ...field(whole, "item"), path: "" };
  const slot = field(item, "content");
  const { type } = slot.value;
  const isByHand = type === "essay" || type === "file_upload";
  const content = {
    ...joinPairs(slot.value, saved.content),
    rubric: isByHand ? inputOf(editing.rubric) : [],
  };

  const [seed, setSeed] = useState(1);
  const tried = useTrial(courseId, content, seed);
  // Fields aren't marked as wrong before people try to save.
  const [wasRefused, setRefused] = useState(false);
  const problems = wasRefused ? (tried.data?.problems ?? []) : [];
  const readings = tried.data?.readings ?? null;
  const editor = useRef<HTMLDivElement>(null);
  const imageIds = imageIdsIn(content);
  const loaded = useQuery({
    ...readQuery("question-bank.getItemImages", { courseId, imageIds }, { enabled: imageIds.length > 0 }),
    placeholderData: keepPreviousData,
  });

  const question = useRef<SurfaceHandle>(null);
  function makeGap() {
    if (question.current !== null) slot.set(withGap(slot.value, question.current.selection()));
  }

  async function save() {
    if ((await tryItem({ courseId, content })).trial !== null)
      return props.onSave({ ...item.value, content }, seenVersion);
    flushSync(() => setRefused(true));
    editor.current?.querySelector<HTMLElement>("[aria-invalid]")?.focus();
    return notSent;
  }

  return (
    <EditorContext
      value={{ courseId, problems, readings, images: loaded.data?.images ?? props.images ?? [] }}
    >
      <div className="bank-editor" ref={editor}>
        <Form draft={draft} version={version} onSubmit={save}>
          {({ isPending }) => (
            // The item is kept as a whole, not field by field.
            <DraftContext value={null}>
              <div className="stack-tight">
                {version === undefined && (
                  <Select
                    label={text("bank.type")}
                    value={type}
                    onChange={(next) => slot.set(withType(slot.value, next))}
                    options={itemTypes.map((value) => ({ value, label: text(`bank.type.${value}`) }))}
                  />
                )}
                <p className="field-hint">{text(`bank.about.${type}`)}</p>
              </div>
              <div className="stack-tight">
                <MarkdownField
                  ref={question}
                  label={text("bank.question")}
                  slot={field(slot, "text")}
                  isTall
                  autoFocus={props.autoFocus === true}
                />
                {type === "gap_text" && (
                  <div>
                    <Button icon="plus" onPress={makeGap}>
                      {text("bank.makeGap")}
                    </Button>
                  </div>
                )}
              </div>
              <TypeFields key={type} slot={slot} />
              {isByHand && <GradingFields slot={slot} rubric={field(whole, "rubric")} />}
              <FeedbackFields slot={slot} isByHand={isByHand} />
              <ParameterFields slot={slot} />
              <FilingFields slot={item} />
              {problems.length > 0 && (
                <Notice tone="danger" title={text("bank.notReady")}>
                  <ProblemList problems={problems} />
                </Notice>
              )}
              <div className="row save-bar">
                <Button type="submit" look="primary" isPending={isPending}>
                  {props.submitLabel}
                </Button>
                <Button onPress={props.onCancel}>{text("cancel")}</Button>
                {props.children}
              </div>
            </DraftContext>
          )}
        </Form>
        <section className="card stack" data-unkept="" aria-label={text("bank.try")}>
          <h2>{text("bank.try")}</h2>
          <Loaded of={tried}>
            {(found) => <TryIt content={content} tried={found} seed={seed} onSeed={setSeed} />}
          </Loaded>
        </section>
      </div>
    </EditorContext>
  );
}
