/** Who observes whom, with buttons to end that. */
import { useState } from "react";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { DateTime } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

export type ObserverLink = ReadOutput<"observers.getObservers">["observers"][number];

export function ObserverLinks({
  links,
  shows,
}: {
  readonly links: readonly ObserverLink[];
  /** Which of the two people to show. The page is about the other one. */
  readonly shows: "observer" | "student";
}) {
  const end = useCommand("observers.endLink");
  const [chosen, setChosen] = useState<ObserverLink | null>(null);
  const namesOf = ({ observer, student }: ObserverLink) => ({
    observer: observer.name,
    student: student.name,
  });
  return (
    <>
      <ul className="list">
        {links.map((link) => (
          <li key={link.linkId}>
            <div className="grow">
              <p className="item-title">{link[shows].name}</p>
              <p className="faint">
                <DateTime at={link.madeAt} dateOnly />,{" "}
                {text(link.origin === "admin" ? "observers.byAdmin" : "observers.byCode")}
              </p>
            </div>
            <Button onPress={() => setChosen(link)} aria-label={text("observers.endOf", namesOf(link))}>
              {text("remove")}
            </Button>
          </li>
        ))}
      </ul>
      {chosen !== null && (
        <ConfirmDialog
          title={text("observers.endTitle")}
          confirmLabel={text("remove")}
          cancelLabel={text("cancel")}
          isDanger
          isOpen
          onClose={() => setChosen(null)}
          onConfirm={async (key) => {
            await end.run({ linkId: chosen.linkId }, key);
            toast(text("observers.ended", namesOf(chosen)));
          }}
        >
          <p>{text("observers.endText", namesOf(chosen))}</p>
        </ConfirmDialog>
      )}
    </>
  );
}
