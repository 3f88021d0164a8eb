import type { ReadOutput } from "../../../client/contract.ts";
import { dateTimeText } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

export type ListedSheet = ReadOutput<"problems.listSheets">["sheets"][number];

function waitText({ reason, title, until }: ListedSheet["waits"][number]): string {
  if (title === "") return text("sheets.wait.missing");
  if (until === null)
    return text(reason === "closing" ? "sheets.wait.noEnd" : `sheets.wait.${reason}`, { title });
  return text(reason === "material" ? "sheets.wait.opens" : "sheets.wait.closes", {
    title,
    date: dateTimeText(until),
  });
}

/** How many of a sheet's problems are hidden, and what they wait for. */
export function waitingText({ withheld, waits }: ListedSheet): string {
  return [text("sheets.waiting", { count: withheld }), ...waits.map(waitText)].join(" ");
}
