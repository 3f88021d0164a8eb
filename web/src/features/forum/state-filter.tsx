/** Which threads a list shows. */
import type { ReadInput } from "../../client/contract.ts";
import { Segments } from "../../ui/segments.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

/** What each choice asks the server for. */
export const filters = {
  all: { order: "recent" },
  open: { state: "open" },
  discussions: { order: "recent", kind: "discussion" },
  mine: { order: "recent", whose: "mine" },
} as const satisfies Record<string, ReadInput<"forum.listThreads">>;

export type Shown = keyof typeof filters;

export interface StateFilterProps {
  readonly shown: Shown;
  readonly onChange: (shown: Shown) => void;
}

export function StateFilter({ shown, onChange }: StateFilterProps) {
  return (
    <Segments
      label={text("show")}
      options={(Object.keys(filters) as Shown[]).map((value) => ({
        value,
        label: text(`forum.show.${value}`),
      }))}
      value={shown}
      onChange={onChange}
    />
  );
}
