/** Submitted work with its notes. Graders and students see the same view, and only graders get the tools. */
import { useState } from "react";
import { useRead } from "../../data.ts";
import { Select } from "../../ui/forms/choices.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { useText } from "../../ui/text.ts";
import { AnnotatedPaper } from "./annotated-paper.tsx";
import { numberAnnotations, type Paper } from "./annotation.ts";
import { applyChanges, useOutbox } from "./outbox.ts";
import "./messages.ts";

export interface AnnotatedWorkProps {
  readonly submissionId: string;
  /** The latest attempt first. Papers of earlier ones are only offered if they have notes. */
  readonly papers: readonly Paper[];
  readonly mayAnnotate: boolean;
}

export function AnnotatedWork({ submissionId, papers, mayAnnotate }: AnnotatedWorkProps) {
  const text = useText();
  const saved = useRead("assignments.listAnnotations", { submissionId });
  const changes = useOutbox().changes.filter((change) => change.submissionId === submissionId);
  const annotations = applyChanges(saved.data?.annotations ?? [], changes);
  const isLatest = ({ attempt }: Paper) => attempt === papers[0]?.attempt;
  const options = papers
    .filter(({ sha256 }, at) => papers.findIndex((each) => each.sha256 === sha256) === at)
    .map((paper) => ({ paper, notes: numberAnnotations(annotations, paper.sha256) }))
    .filter(({ paper, notes }) => isLatest(paper) || notes.length > 0);
  const [chosen, setChosen] = useState("");
  const shown = options.find(({ paper }) => paper.sha256 === chosen) ?? options[0];
  if (shown === undefined) return null;
  const name = (paper: Paper) => ("text" in paper ? text("notes.text") : paper.file.fileName);
  return (
    <div className="annotated-work">
      <ErrorNotice error={saved.error} onRetry={() => void saved.refetch()} />
      {options.length > 1 && (
        <Select
          label={text("notes.file", { count: options.length })}
          value={shown.paper.sha256}
          onChange={setChosen}
          options={options.map(({ paper, notes }) => {
            const parts = [
              name(paper),
              !isLatest(paper) && text("notes.attempt", { attempt: paper.attempt }),
              notes.length > 0 && text("notes.count", { count: notes.length }),
            ];
            return { value: paper.sha256, label: parts.filter(Boolean).join(" · ") };
          })}
        />
      )}
      <AnnotatedPaper
        key={shown.paper.sha256}
        submissionId={submissionId}
        paper={shown.paper}
        title={name(shown.paper)}
        annotations={shown.notes}
        changes={changes}
        mayAnnotate={mayAnnotate}
      />
    </div>
  );
}
