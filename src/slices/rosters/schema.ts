/** The nouns and limits of the rosters slice. */
import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";

/** Records in all files of one roster. */
export const recordsMax = 500_000;

export const Kind = z.enum(["person", "term", "course", "enrollment"]).meta({ id: "ExternalIdKind" });
export type Kind = z.output<typeof Kind>;

export const externalIdField = lineField(
  255,
  "Its id in the school's information system: OneRoster's `sourcedId`.",
);

export const Outcome = z.enum(["add", "change", "remove", "kept", "invalid"]).meta({
  id: "OneRosterOutcome",
  description:
    "`remove` deactivates a person or ends an enrollment. `kept` means that Lyceum's version stays.",
});
export type Outcome = z.output<typeof Outcome>;
