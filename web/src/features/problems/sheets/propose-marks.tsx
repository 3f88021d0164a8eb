/** Offers to mark all lines that begin like the one that the instructor has just marked, or like the course's last sheet. */

import { useEffect, useMemo, useState } from "react";
import { runCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { useSettled } from "../../../ui/settled.ts";
import { text } from "../../../ui/text.ts";
import { changesBy, type Editing, type Mark, type Removed, type SheetFile, targetsOf } from "./marks.ts";

interface ProposalProps extends Pick<Editing, "marks" | "onChange"> {
  readonly sheetId: string;
  readonly files: Readonly<Record<Mark["file"], SheetFile>>;
  /** The mark that serves as the example. Without one, the whole sheet is marked again, following the course's other sheets. */
  readonly exampleId?: number;
  readonly removed: Removed[];
}

type Outcome = { readonly for: readonly Mark[]; readonly marks?: readonly Mark[]; readonly error?: Error };

export function Proposal({ sheetId, files, exampleId, removed: gone, marks, onChange }: ProposalProps) {
  const settled = useSettled(useMemo(() => ({ marks, gone }), [marks, gone]));
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  useEffect(() => {
    let isCurrent = true;
    const known = exampleId === undefined ? { marks: [] } : { marks: [...settled.marks], exampleId };
    void runCommand("problems.proposeMarks", { sheetId, removed: settled.gone, ...known }, undefined, {
      showsOutput: true,
    })
      .catch((error: Error) => ({ error }))
      .then((result) => isCurrent && setOutcome({ for: settled.marks, ...result }));
    return () => {
      isCurrent = false;
    };
  }, [sheetId, exampleId, settled]);

  const proposed = (outcome?.for === marks && outcome.marks) || marks;
  const { added: additions, removed: removals, problems: changed } = changesBy(proposed, marks);
  const [added, removed] = [additions.length, removals.length];
  const isOffered = additions.some(({ mark }) => mark.kind !== "skip");
  const lineOf = ({ mark, target }: (typeof additions)[number]) =>
    `${text(`sheet.kind.${mark.kind}`)} ${target?.name ?? ""}: ${files[mark.file].strips[mark.at]?.text ?? ""}`;
  const targets = targetsOf(proposed);
  const problems = new Set(targets.map(({ problem }) => problem)).size;
  const solutions = new Set(proposed.flatMap(({ kind, solves }) => (kind === "solution" ? solves : []))).size;
  const isAsked = exampleId !== undefined;
  return (
    <div role="status">
      {isAsked && <ErrorNotice error={outcome?.error ?? null} />}
      {isAsked && !isOffered && outcome?.for === marks && outcome.marks && (
        <p className="faint">{text("sheet.noneAlike")}</p>
      )}
      {isOffered && (
        <div className="sheet-proposal row">
          <p className="grow">
            <strong>{text(isAsked ? "sheet.alike" : "sheet.likeEarlier", { count: added })}</strong>{" "}
            {removed > 0 && `${text("sheet.replaces", { count: removed })} `}
            {changed.length > 0 &&
              `${text("sheet.changes", { count: changed.length, names: changed.map(({ label }) => label).join(", ") })} `}
            {text("sheet.wouldHave", { problems, parts: targets.length - problems, solutions })}
          </p>
          <Button look={removed > added ? "plain" : "primary"} onPress={() => onChange(proposed)}>
            {text("sheet.markAll")}
          </Button>
          <details open={changed.length > 0}>
            <summary>{text("sheet.preview")}</summary>
            <ul className="bare">
              {additions.map((change) => (
                <li key={change.key} dir="auto">
                  {lineOf(change)}
                </li>
              ))}
              {removals.map((change) => (
                <li key={change.key} dir="auto">
                  <del>{lineOf(change)}</del>
                </li>
              ))}
            </ul>
          </details>
        </div>
      )}
    </div>
  );
}
