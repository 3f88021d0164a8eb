/** What was sent to hosted models and web searches. */
import { useState } from "react";
import { Paged } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { usePages } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { DateTime } from "../../ui/elements.tsx";
import { type Column, Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import { numberText } from "./amounts.ts";
import "./messages.ts";
import { serverName } from "./set-server.tsx";

type Request = ReadOutput<"language-models.listRequests">["items"][number];

/** For a private request, only the UTC day is known. Noon of that day has the same date in nearly every time zone. */
const halfDayMs = 12 * 3_600_000;

export function RequestsSection() {
  const requests = usePages("language-models.listRequests", {});
  const [shown, setShown] = useState<Request | null>(null);
  const columns: readonly Column<Request>[] = [
    {
      title: text("language-models.sent.when"),
      isLead: true,
      cell: ({ sentAt, isPrivate }) => (
        <DateTime at={isPrivate ? sentAt + halfDayMs : sentAt} dateOnly={isPrivate} />
      ),
    },
    {
      title: text("language-models.sent.to"),
      cell: (request) => <TwoLines first={request.host} second={serverName(request)} />,
    },
    {
      title: text("language-models.sent.for"),
      cell: ({ course, purpose, prompt }) => (
        <TwoLines
          first={course?.code ?? ""}
          second={`${purpose} · ${prompt || text("language-models.search.title")}`}
        />
      ),
    },
    {
      title: text("language-models.sent.characters"),
      align: "end",
      cell: ({ characters }) => numberText(characters),
    },
    { title: text("language-models.sent.removed"), align: "end", cell: ({ removed }) => numberText(removed) },
    {
      title: text("language-models.sent.text"),
      align: "end",
      cell: (request) =>
        request.text === null ? (
          <span className="faint">{text("language-models.sent.private")}</span>
        ) : (
          <Button look="quiet" onPress={() => setShown(request)}>
            {text("language-models.sent.show")}
          </Button>
        ),
    },
  ];
  return (
    <section className="section" aria-labelledby="model-requests">
      <h2 id="model-requests">{text("language-models.sent.title")}</h2>
      <Paged of={requests}>
        {(items) => (
          <>
            <p className="soft prose">
              {text(items.length === 0 ? "language-models.sent.none" : "language-models.sent.lead")}
            </p>
            {items.length > 0 && (
              <Table
                caption={text("language-models.sent.caption")}
                columns={columns}
                rows={items}
                keyOf={({ id }) => id}
              />
            )}
          </>
        )}
      </Paged>
      {shown !== null && (
        <Dialog
          title={text("language-models.sent.textTitle", { host: shown.host })}
          isOpen
          onClose={() => setShown(null)}
        >
          <p className="preserve model-text" dir="auto">
            {shown.characters > (shown.text ?? "").length && "… "}
            {shown.text}
          </p>
          <div className="dialog-actions">
            <Button onPress={() => setShown(null)}>{text("close")}</Button>
          </div>
        </Dialog>
      )}
    </section>
  );
}

function TwoLines({ first, second }: { readonly first: string; readonly second: string }) {
  return (
    <div>
      {first}
      <p className="faint model-text">{second}</p>
    </div>
  );
}
