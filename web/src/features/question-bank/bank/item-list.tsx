/** The questions of a bank, to search, look into and select. */

import { Link } from "@tanstack/react-router";
import { type ReactNode, useRef, useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { read } from "../../../client/client.ts";
import { usePages } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { useSettled } from "../../../ui/settled.ts";
import { text } from "../../../ui/text.ts";
import { StoredSummary } from "../item-summary.tsx";
import { ItemTitle } from "../item-title.tsx";
import type { ItemPool, ListedItem } from "../item-types.ts";
import { PoolFields } from "./pool-fields.tsx";
import "./messages.ts";

export type Filter = ItemPool & { readonly search: string; readonly isArchived: boolean };
export const noFilter: Filter = { category: [], tags: [], search: "", isArchived: false };

export interface ItemListProps {
  readonly courseId: string;
  readonly filter: Filter;
  readonly onFilter: (filter: Filter) => void;
  readonly selected: readonly ListedItem[];
  readonly onSelect: (items: readonly ListedItem[]) => void;
  /** Shown, but can't be selected. */
  readonly excludedIds?: readonly string[] | undefined;
  /** With a menu for each question, titles also link to the editor. */
  readonly actionsOf?: (item: ListedItem) => readonly MenuAction[];
  /** What to show if the bank is empty. */
  readonly children: ReactNode;
}

export function ItemList(props: ItemListProps) {
  const { courseId, filter, onFilter, selected, onSelect, excludedIds = [], actionsOf } = props;
  const asked = { courseId, ...filter, search: useSettled(filter.search) };
  const list = usePages("question-bank.listItems", asked);
  const total = list.data?.pages[0]?.total;
  const [error, setError] = useState<unknown>(null);
  const ids = new Set(selected.map(({ itemId }) => itemId));
  const isFree = ({ itemId }: ListedItem) => !ids.has(itemId) && !excludedIds.includes(itemId);
  const current = useRef("");
  current.current = JSON.stringify(asked);

  /** Selects all matching questions, including those that aren't loaded yet. Stops if people change the filter. */
  async function selectAll() {
    const added: ListedItem[] = [];
    let cursor: string | undefined;
    do {
      const page = await read("question-bank.listItems", { ...asked, limit: 100, cursor });
      if (current.current !== JSON.stringify(asked)) return;
      added.push(...page.items.filter(isFree));
      cursor = page.nextCursor ?? undefined;
    } while (cursor !== undefined);
    setError(null);
    // The list has the newest first. A quiz needs them in the order they were written or imported.
    onSelect([...selected, ...added.toReversed()]);
  }

  const isNarrowed = [asked.search, filter.type, filter.difficulty, ...filter.category, ...filter.tags].some(
    Boolean,
  );
  if (total === 0 && !isNarrowed) return props.children;
  return (
    <div className="stack">
      <TextField
        type="search"
        label={text("bank.search")}
        maxLength={limitOf("question-bank.listItems", "search")}
        value={filter.search}
        onChange={(search) => onFilter({ ...filter, search })}
      />
      <PoolFields courseId={courseId} pool={filter} onChange={(pool) => onFilter({ ...filter, ...pool })} />
      <ErrorNotice error={error} />
      <Paged of={list}>
        {(items) =>
          items.length === 0 ? (
            <EmptyState icon="search" title={text("bank.noMatch")}>
              <Button onPress={() => onFilter({ ...noFilter, isArchived: filter.isArchived })}>
                {text("bank.clear")}
              </Button>
            </EmptyState>
          ) : (
            <ul className="list bank-list">
              <li className="row-apart">
                <Checkbox
                  isKept={false}
                  isSelected={ids.size > 0 && !items.some(isFree)}
                  onChange={(is) => (is ? void selectAll().catch(setError) : onSelect([]))}
                >
                  {text("bank.selectAll")}
                </Checkbox>
                <span className="faint" role="status">
                  {text("bank.count", { count: total ?? 0 })}
                </span>
              </li>
              {items.map((item) => (
                <ItemRow key={item.itemId} item={item} actions={actionsOf?.(item)}>
                  {excludedIds.includes(item.itemId) ? (
                    <Badge>{text("bank.added")}</Badge>
                  ) : (
                    <Checkbox
                      isSelected={ids.has(item.itemId)}
                      onChange={(is) =>
                        onSelect(
                          is ? [...selected, item] : selected.filter(({ itemId }) => itemId !== item.itemId),
                        )
                      }
                    >
                      <span className="visually-hidden">{item.title}</span>
                    </Checkbox>
                  )}
                </ItemRow>
              ))}
            </ul>
          )
        }
      </Paged>
    </div>
  );
}

function ItemRow({
  item,
  actions,
  children,
}: {
  readonly item: ListedItem;
  readonly actions: readonly MenuAction[] | undefined;
  readonly children: ReactNode;
}) {
  const [isOpen, setOpen] = useState(false);
  const { courseId, itemId, title: name } = item;
  const facts = [
    text(`bank.type.${item.type}`),
    text(`bank.difficulty.${item.difficulty}`),
    text("bank.worth", { count: item.points }),
    item.category.join(" / "),
  ];
  return (
    <li>
      {children}
      <div className="grow">
        {actions ? (
          <Link
            className="item-title"
            to="/courses/$courseId/question-bank/$itemId"
            params={{ courseId, itemId }}
          >
            <ItemTitle title={name} />
          </Link>
        ) : (
          <p className="item-title">
            <ItemTitle title={name} />
          </p>
        )}
        {item.excerpt !== name && (
          <p className="soft">
            <ItemTitle title={item.excerpt} />
          </p>
        )}
        <p className="row faint">
          {facts.filter(Boolean).join(" · ")}
          {item.tags.map((tag) => (
            <Badge key={tag}>{tag}</Badge>
          ))}
        </p>
      </div>
      <IconButton
        icon="down"
        label={text("bank.preview", { name })}
        aria-expanded={isOpen}
        onPress={() => setOpen(!isOpen)}
      />
      {actions && (
        <IfOpen>
          <Menu label={text("bank.actionsFor", { name })} actions={actions} />
        </IfOpen>
      )}
      {isOpen && (
        <div className="bank-opened">
          <StoredSummary itemId={itemId} />
        </div>
      )}
    </li>
  );
}
