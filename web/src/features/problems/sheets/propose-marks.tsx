/** Offers to mark all lines that begin like the one that the instructor has just marked, or like the course's last sheet. */

import { useEffect, useMemo, useState } from "react";
import { runCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { useSettled } from "../../../ui/settled.ts";
import { text } from "../../../ui/text.ts";
import { type Editing, type Mark, type removedIn, type SheetFile, targetsOf } from "./marks.ts";

interface ProposalProps extends Pick<Editing, "marks" | "onChange"> {
  readonly sheetId: string;
  readonly files: Readonly<Record<Mark["file"], SheetFile>>;
  /** Without one, the whole sheet is marked again by the course's other sheets. */
  readonly exampleId?: number;
  readonly removed?: ReturnType<typeof removedIn>;
}

type Outcome = { readonly for: readonly Mark[]; readonly marks?: readonly Mark[]; readonly error?: Error };

const placeOf = ({ file, at, offset, kind }: Mark) => `${file} ${at} ${offset} ${kind}`;

/** Those of `others` that `marks` lack. */
function missingIn(marks: readonly Mark[], others: readonly Mark[]): Mark[] {
  const places = new Set(marks.map(placeOf));
  return others.filter((mark) => !places.has(placeOf(mark)));
}

export function Proposal({ sheetId, files, exampleId, removed: gone, marks, onChange }: ProposalProps) {
  const settled = useSettled(useMemo(() => ({ marks, gone }), [marks, gone]));
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  useEffect(() => {
    let isCurrent = true;
    const known =
      exampleId === undefined
        ? { marks: [] }
        : { marks: [...settled.marks], exampleId, removed: settled.gone ?? [] };
    void runCommand("problems.proposeMarks", { sheetId, ...known }, undefined, { showsOutput: true })
      .catch((error: Error) => ({ error }))
      .then((result) => isCurrent && setOutcome({ for: settled.marks, ...result }));
    return () => {
      isCurrent = false;
    };
  }, [sheetId, exampleId, settled]);

  const proposed = (outcome?.for === marks && outcome.marks) || marks;
  const [additions, removals] = [
    missingIn(marks, proposed).filter(({ kind }) => kind !== "skip"),
    missingIn(proposed, marks),
  ];
  const [added, removed] = [additions.length, removals.length];
  const lineOf = (mark: Mark) =>
    `${text(`sheet.kind.${mark.kind}`)} ${nameOf(mark)}: ${files[mark.file].strips[mark.at]?.text ?? ""}`;
  const nameOf = ({ label, solves }: Mark) => targets.find(({ markId }) => markId === solves)?.name ?? label;
  const targets = targetsOf(proposed);
  const problems = new Set(targets.map(({ problem }) => problem)).size;
  const solutions = new Set(proposed.flatMap(({ kind, solves }) => (kind === "solution" ? solves : []))).size;
  const isAsked = exampleId !== undefined;
  return (
    <div role="status">
      {isAsked && <ErrorNotice error={outcome?.error ?? null} />}
      {isAsked && added === 0 && outcome?.for === marks && outcome.marks && (
        <p className="faint">{text("sheet.noneAlike")}</p>
      )}
      {added > 0 && (
        <div className="sheet-proposal row">
          <p className="grow">
            <strong>{text(isAsked ? "sheet.alike" : "sheet.likeEarlier", { count: added })}</strong>{" "}
            {removed > 0 && `${text("sheet.replaces", { count: removed })} `}
            {text("sheet.wouldHave", { problems, parts: targets.length - problems, solutions })}
          </p>
          <Button look={removed > added ? "plain" : "primary"} onPress={() => onChange(proposed)}>
            {text("sheet.markAll")}
          </Button>
          <details>
            <summary>{text("sheet.preview")}</summary>
            <ul className="bare">
              {additions.map((mark) => (
                <li key={placeOf(mark)} dir="auto">
                  {lineOf(mark)}
                </li>
              ))}
              {removals.map((mark) => (
                <li key={placeOf(mark)} dir="auto">
                  <del>{lineOf(mark)}</del>
                </li>
              ))}
            </ul>
          </details>
        </div>
      )}
    </div>
  );
}
