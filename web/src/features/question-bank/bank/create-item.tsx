/** Writes new questions, one after another if people like. */

import { useNavigate, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { newItem, withType } from "../editor/blanks.ts";
import { ItemEditor } from "../editor/item-editor.tsx";
import type { NewItem } from "../item-types.ts";
import { BankPath } from "./bank-path.tsx";
import { lastFilters } from "./last-filters.ts";
import "./messages.ts";

export function NewItemPage() {
  const { courseId = "" } = useParams({ strict: false });
  const navigate = useNavigate();
  const bank = useRead("question-bank.getBank", { courseId });
  const create = useCommand("question-bank.createItem");
  const [next, setNext] = useState(() => ({
    key: "first",
    item: newItem(lastFilters.get(courseId)?.category ?? []),
  }));
  const [addsAnother, setAddsAnother] = useState(false);
  const draft = `item:new:${courseId}`;
  const leave = () => void navigate({ to: "/courses/$courseId/question-bank", params: { courseId } });

  async function save(item: NewItem) {
    const { itemId } = await create.run({ courseId, ...item });
    toast(text("bank.saved"));
    if (!addsAnother) return leave();
    forgetDraft(draft);
    setNext({
      key: itemId,
      item: { ...item, title: "", content: withType(newItem([]).content, item.content.type) },
    });
    scrollTo(0, 0);
  }

  return (
    <div key={next.key}>
      <PageHead title={text("bank.new")} path={<BankPath courseId={courseId} />} />
      <Loaded of={bank}>
        {() => (
          <IfOpen>
            <ItemEditor
              courseId={courseId}
              draft={draft}
              item={next.item}
              submitLabel={text("bank.save")}
              onSave={save}
              onCancel={leave}
            >
              <Checkbox isSelected={addsAnother} onChange={setAddsAnother}>
                {text("bank.another")}
              </Checkbox>
            </ItemEditor>
          </IfOpen>
        )}
      </Loaded>
    </div>
  );
}
