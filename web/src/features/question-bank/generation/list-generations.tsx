/** Earlier sets of drafts, to continue their review or delete them. */
import { useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Badge, DateTime } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";

type Listed = ReadOutput<"question-bank.listGenerations">["items"][number];

export function GenerationList({
  courseId,
  generations,
}: {
  readonly courseId: string;
  readonly generations: readonly Listed[];
}) {
  const { run } = useCommand("question-bank.deleteGeneration");
  const [deleting, setDeleting] = useState<Listed | null>(null);
  return (
    <section className="stack-tight" aria-labelledby="earlier-drafts">
      <h2 id="earlier-drafts">{text("generation.earlier")}</h2>
      <ul className="list">
        {generations.map((each) => (
          <li key={each.generationId}>
            <div className="grow">
              <PlaceLink
                className="item-title"
                href={`/courses/${courseId}/question-bank/generate/${each.generationId}`}
              >
                {each.title}
              </PlaceLink>
              <p className="faint">
                <DateTime at={each.updatedAt} dateOnly /> ·{" "}
                {text("generation.accepted", { accepted: each.accepted })}{" "}
                {(each.isRunning || each.waiting > 0) && (
                  <Badge tone="warm">
                    {text(each.isRunning ? "generation.running" : "generation.toReview", {
                      waiting: each.waiting,
                    })}
                  </Badge>
                )}
              </p>
            </div>
            <IfOpen>
              <IconButton
                icon="trash"
                label={text("generation.deleteNamed", { title: each.title })}
                onPress={() => setDeleting(each)}
              />
            </IfOpen>
          </li>
        ))}
      </ul>
      <p className="faint">{text("generation.kept")}</p>
      {deleting && (
        <ConfirmDialog
          title={text("generation.deleteTitle", { title: deleting.title })}
          isOpen
          isDanger
          onClose={() => setDeleting(null)}
          confirmLabel={text("generation.delete")}
          cancelLabel={text("generation.keep")}
          onConfirm={async (key) => {
            await run({ generationId: deleting.generationId }, key);
            setDeleting(null);
          }}
        >
          <p>{text("generation.deleteText")}</p>
        </ConfirmDialog>
      )}
    </section>
  );
}
