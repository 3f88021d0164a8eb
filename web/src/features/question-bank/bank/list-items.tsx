/** The question bank of a course. */

import { useMutation } from "@tanstack/react-query";
import { useParams, useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { IfOpen, useIsOpen } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState, PageHead } from "../../../ui/elements.tsx";
import { InView } from "../../../ui/forms/conflict-notice.tsx";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { PlayLiveButton } from "../../games/game/create-game.tsx";
import { WaitingDrafts } from "../generation/waiting-drafts.tsx";
import type { ListedItem } from "../item-types.ts";
import { CopyItemsDialog } from "./copy-items.tsx";
import { CreateQuiz } from "./create-quiz.tsx";
import { copyTo, organize } from "./in-batches.ts";
import { type Filter, ItemList, noFilter } from "./item-list.tsx";
import { lastFilters } from "./last-filters.ts";
import { OrganizeDialog } from "./organize-items.tsx";
import "./messages.ts";

export function BankPage() {
  const { courseId = "" } = useParams({ strict: false });
  const bank = useRead("question-bank.getBank", { courseId });
  const [isCopying, setCopying] = useState(false);
  const { history } = useRouter();
  const isOpen = useIsOpen();
  const path = `/courses/${courseId}/question-bank`;
  const more = [
    isOpen && { id: "copy", label: text("bank.copyFrom"), run: () => setCopying(true) },
    { id: "export", label: text("bank.export"), run: () => history.push(`${path}/export`) },
  ].filter((action) => !!action);
  return (
    <>
      <PageHead
        title={text("bank.title")}
        actions={
          bank.data && (
            <>
              <IfOpen>
                <PlaceLink href={`${path}/imports`} look="plain">
                  {text("bank.import")}
                </PlaceLink>
                <PlaceLink href={`${path}/generate`} look="plain">
                  {text("bank.generate")}
                </PlaceLink>
                <PlaceLink href={`${path}/new`} look="primary" icon="plus">
                  {text("bank.new")}
                </PlaceLink>
              </IfOpen>
              <Menu label={text("moreActions")} actions={more} />
            </>
          )
        }
      />
      <Loaded of={bank}>{() => <Bank key={courseId} courseId={courseId} />}</Loaded>
      {isCopying && <CopyItemsDialog courseId={courseId} onClose={() => setCopying(false)} />}
    </>
  );
}

function Bank({ courseId }: { readonly courseId: string }) {
  const [filter, setFilter] = useState(lastFilters.get(courseId) ?? noFilter);
  const [selected, setSelected] = useState<readonly ListedItem[]>([]);
  const [organizing, setOrganizing] = useState<readonly ListedItem[] | null>(null);
  const [isCreatingQuiz, setCreatingQuiz] = useState(false);
  const action = useMutation({
    mutationFn: (work: () => Promise<void>) => work(),
    onSuccess: () => setSelected([]),
  });
  const { isArchived } = filter;

  function narrow(next: Filter) {
    lastFilters.set(courseId, next);
    setFilter(next);
    // An action must not reach questions that are out of sight.
    setSelected([]);
  }

  function actionsOf(items: readonly ListedItem[]): MenuAction[] {
    const count = items.length;
    async function duplicate() {
      await copyTo(courseId, items, (ids) =>
        setSelected((before) => before.filter(({ itemId }) => !ids.includes(itemId))),
      );
      toast(text("bank.copied", { count }));
    }
    async function archive() {
      await organize(courseId, items, { isArchived: !isArchived });
      toast(text(isArchived ? "bank.restored" : "bank.archivedCount", { count }), () =>
        action.mutate(() => organize(courseId, items, { isArchived })),
      );
    }
    return [
      { id: "organize", label: text("bank.organize"), run: () => setOrganizing(items) },
      { id: "duplicate", label: text("bank.duplicate"), run: () => action.mutate(duplicate) },
      {
        id: "archive",
        label: text(isArchived ? "bank.restore" : "bank.archive"),
        run: () => action.mutate(archive),
      },
    ];
  }

  return (
    <div className="stack">
      <WaitingDrafts courseId={courseId} />
      <Segments
        label={text("bank.show")}
        value={isArchived ? "archived" : "active"}
        onChange={(which) => narrow({ ...filter, isArchived: which === "archived" })}
        options={[
          { value: "active", label: text("bank.active") },
          { value: "archived", label: text("bank.archived") },
        ]}
      />
      {action.error && (
        <InView>
          <ErrorNotice error={action.error} />
        </InView>
      )}
      <ItemList
        courseId={courseId}
        filter={filter}
        onFilter={narrow}
        selected={selected}
        onSelect={setSelected}
        actionsOf={(item) => actionsOf([item])}
      >
        {isArchived ? (
          <EmptyState icon="task" title={text("bank.noArchived")} hint={text("bank.archiveHint")} />
        ) : (
          <EmptyState icon="task" title={text("bank.empty")} hint={text("bank.emptyHint")} />
        )}
      </ItemList>
      {selected.length > 0 && (
        <IfOpen>
          <div className="row bank-selection">
            <strong role="status">
              {action.isPending ? text("working") : text("bank.selected", { number: selected.length })}
            </strong>
            {!isArchived && (
              <Button look="primary" onPress={() => setCreatingQuiz(true)}>
                {text("quiz.create")}
              </Button>
            )}
            {!isArchived && (
              <PlayLiveButton
                courseId={courseId}
                source={{ itemIds: selected.map(({ itemId }) => itemId) }}
              />
            )}
            {actionsOf(selected).map(({ id, label, run }) => (
              <Button key={id} isDisabled={action.isPending} onPress={run}>
                {label}
              </Button>
            ))}
          </div>
        </IfOpen>
      )}
      {isCreatingQuiz && (
        <CreateQuiz courseId={courseId} items={selected} onClose={() => setCreatingQuiz(false)} />
      )}
      {organizing && (
        <OrganizeDialog
          courseId={courseId}
          items={organizing}
          onDone={() => setSelected([])}
          onClose={() => setOrganizing(null)}
        />
      )}
    </div>
  );
}
