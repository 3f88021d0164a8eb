/** Asks instructors to check how some answer keys are read. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { useCommand, usePages, useRead } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Formula } from "../../../shared/markdown/formula.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { ItemTitle } from "../item-title.tsx";
import "./messages.ts";

export function KeysToReview({ courseId }: { readonly courseId: string }) {
  const first = useRead("question-bank.listKeysToReview", { courseId, limit: 1 }, { live: false });
  const [isOpen, setOpen] = useState(false);
  if (!first.data?.items.length) return null;
  return (
    <>
      <Notice tone="warm" title={text("bank.review.title")}>
        <p>{text("bank.review.lead")}</p>
        <div>
          <Button onPress={() => setOpen(true)}>{text("bank.review.open")}</Button>
        </div>
      </Notice>
      <Dialog title={text("bank.review.keys")} isOpen={isOpen} onClose={() => setOpen(false)}>
        <Keys courseId={courseId} />
      </Dialog>
    </>
  );
}

function Keys({ courseId }: { readonly courseId: string }) {
  const list = usePages("question-bank.listKeysToReview", { courseId }, { live: false });
  const command = useCommand("question-bank.confirmKeys");

  async function confirm(pages: readonly (readonly { readonly id: string }[])[]) {
    for (const rows of pages) await command.run({ courseId, ids: rows.map(({ id }) => id) });
  }
  // The notice below shows what fails.
  const onConfirm = (pages: Parameters<typeof confirm>[0]) => () => void confirm(pages).catch(() => {});

  return (
    <>
      <p className="soft">{text("bank.review.hint")}</p>
      <Paged of={list}>
        {(rows) => (
          <Table
            caption={text("bank.review.keys")}
            rows={rows}
            keyOf={(row) => row.id}
            columns={[
              {
                title: text("bank.question"),
                isLead: true,
                cell: ({ path, title }) => (
                  <PlaceLink href={path}>
                    <ItemTitle title={title} />
                  </PlaceLink>
                ),
              },
              {
                title: text("bank.review.reading"),
                cell: ({ keys }) => (
                  <div className="stack-tight">
                    {[...new Map(keys.map(({ key, reading }) => [key, reading]))].map(([key, reading]) => (
                      <p key={key} className="row" dir="ltr">
                        <code>{key}</code>
                        <span aria-hidden>→</span>
                        {reading === "" ? (
                          text("bank.review.unreadable")
                        ) : (
                          <Formula tex={reading} isBlock={false} />
                        )}
                      </p>
                    ))}
                  </div>
                ),
              },
              {
                title: text("bank.review.isRight"),
                align: "end",
                cell: (row) => (
                  <Button
                    look="quiet"
                    aria-label={text("bank.review.confirmOne", { title: row.title })}
                    onPress={onConfirm([[row]])}
                  >
                    {text("bank.review.confirm")}
                  </Button>
                ),
              },
            ]}
          />
        )}
      </Paged>
      <ErrorNotice error={command.error} />
      <div className="dialog-actions">
        <Button
          isPending={command.isPending}
          isDisabled={list.data === undefined}
          onPress={onConfirm(list.data?.pages.map(({ items }) => items) ?? [])}
        >
          {text("bank.review.confirmAll")}
        </Button>
      </div>
    </>
  );
}
