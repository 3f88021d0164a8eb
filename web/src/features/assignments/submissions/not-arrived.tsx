/** Says that a submission is still on the device. No one should go away thinking that it's done. */
import { useEffect, useRef } from "react";
import type { MySubmission } from "../../../client/contract.ts";
import type { Entry } from "../../../client/offline/outbox/outbox.ts";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";

interface NotArrivedProps {
  readonly entry: Entry;
  readonly terms: MySubmission["terms"];
  readonly timeZone: string;
}

export function NotArrived({ entry, terms, timeZone }: NotArrivedProps) {
  const { dueAt, untilAt } = terms;
  // Without a network, the terms may be from before it closed.
  const hasClosed = (untilAt ?? Infinity) < Date.now();
  const notice = useRef<HTMLDivElement>(null);
  // Scroll to the message, because it replaces a much taller form and could be out of view.
  useEffect(() => {
    notice.current?.scrollIntoView({ block: "center" });
  }, []);
  return (
    <div ref={notice}>
      <Notice tone={entry.problem === null ? "warm" : "danger"} title={text("submit.notArrived")}>
        <p>
          {text(
            entry.problem !== null
              ? "submit.notArrivedRefused"
              : hasClosed
                ? "submit.notArrivedClosed"
                : "submit.notArrivedHint",
          )}
        </p>
        {dueAt !== null && !hasClosed && (
          <p>
            {text(dueAt < Date.now() ? "submit.notArrivedLate" : "submit.notArrivedDue", {
              when: dateTimeIn(dueAt, timeZone),
            })}
          </p>
        )}
      </Notice>
    </div>
  );
}
