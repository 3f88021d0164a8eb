/** Every time that consent was given or withdrawn. It's folded away, because few people need it. */
import { useState } from "react";
import { Paged } from "../../app/frame/loaded.tsx";
import { usePages } from "../../client/data.ts";
import { dateTimeText } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";

export function ChoiceHistory({ personId }: { readonly personId: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{text("privacy.history")}</summary>
      {isOpen && <Entries personId={personId} />}
    </details>
  );
}

function Entries({ personId }: { readonly personId: string }) {
  return (
    <Paged of={usePages("consent.listChoiceHistory", { personId, limit: 20 })}>
      {(entries) =>
        entries.length === 0 ? (
          <p className="soft">{text("privacy.noHistory")}</p>
        ) : (
          <ul className="list">
            {entries.map(({ entryId, purpose, isGiven, source, chosenBy, chosenAt, note }) => (
              <li key={entryId}>
                <div className="grow">
                  <p>
                    {text(isGiven ? "privacy.given" : "privacy.withdrawn", {
                      purpose: text(`privacy.purpose.${purpose}`),
                    })}
                  </p>
                  <p className="faint privacy-text">
                    {[
                      dateTimeText(chosenAt),
                      text(`privacy.source.${source}`, { name: chosenBy || text("privacy.erased") }),
                      note,
                    ]
                      .filter(Boolean)
                      .join(" · ")}
                  </p>
                </div>
              </li>
            ))}
          </ul>
        )
      }
    </Paged>
  );
}
