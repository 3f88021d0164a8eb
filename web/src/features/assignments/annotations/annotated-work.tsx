/** Submitted work with its notes. Everyone sees the same view, and only graders and peer reviewers get the tools. */
import { type ReactNode, useState } from "react";
import { useRead } from "../../../client/data.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Skeleton } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { AnnotatedPaper } from "./annotated-paper.tsx";
import {
  type Annotation,
  idOfTarget,
  isCode,
  numberAnnotations,
  type Paper,
  type Target,
} from "./annotation.ts";
import { applyChanges, type Change, useJustSent, useUnsentChanges } from "./unsent-changes.ts";
import "./messages.ts";

const CodeReview = lazyPart(
  async () => (await import("../code-review/code-review.tsx")).CodeReview,
  <Skeleton lines={8} />,
);

interface PapersProps {
  /** The latest attempt first. Papers of earlier ones are only offered if they have notes. */
  readonly papers: readonly Paper[];
  readonly mayAnnotate: boolean;
  /** The attempts that code can be compared with, oldest first. */
  readonly attempts?: readonly number[];
  /** Whether the student's name is hidden. The names in their ZIP files are then hidden too. */
  readonly hidesNames?: boolean;
  /** The file that the tests ran. It opens first. */
  readonly mainFile?: string | null;
}

/** A submission with the graders' notes. */
export function AnnotatedWork({ submissionId, ...props }: PapersProps & { readonly submissionId: string }) {
  const saved = useRead("assignments.listAnnotations", { submissionId });
  return (
    <AnnotatedPapers {...props} target={{ submissionId }} saved={saved.data?.annotations ?? []}>
      <ErrorNotice error={saved.error} onRetry={() => void saved.refetch()} />
    </AnnotatedPapers>
  );
}

interface AnnotatedPapersProps extends PapersProps {
  readonly target: Target;
  readonly saved: readonly Annotation[];
  readonly children?: ReactNode;
}

/** The same with notes that the caller has loaded. */
export function AnnotatedPapers(props: AnnotatedPapersProps) {
  const {
    target,
    saved,
    papers,
    mayAnnotate,
    attempts = [],
    hidesNames = false,
    mainFile = null,
    children,
  } = props;
  const isHere = (change: Change) => idOfTarget(change) === idOfTarget(target);
  const changes = useUnsentChanges().changes.filter(isHere);
  const annotations = applyChanges(saved, [...useJustSent().filter(isHere), ...changes]);
  const isLatest = ({ attempt }: Paper) => attempt === papers[0]?.attempt;
  const options = papers
    .filter(({ sha256 }, at) => papers.findIndex((each) => each.sha256 === sha256) === at)
    .map((paper) => ({ paper, notes: numberAnnotations(annotations, paper.sha256) }))
    .filter(({ paper, notes }) => isLatest(paper) || notes.length > 0);
  const [chosen, setChosen] = useState("");
  const shown = options.find(({ paper }) => paper.sha256 === chosen) ?? options[0];
  if (shown === undefined) return null;
  if (options.some(({ paper }) => isCode(paper)))
    return (
      <div className="annotated-work">
        {children}
        <CodeReview
          {...{ target, papers, annotations, changes, mayAnnotate, attempts, hidesNames, mainFile }}
          offered={[...new Set(options.map(({ paper }) => paper.attempt))]}
        />
      </div>
    );
  const name = (paper: Paper) => ("text" in paper ? text("notes.text") : paper.file.fileName);
  return (
    <div className="annotated-work">
      {children}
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
        target={target}
        paper={shown.paper}
        title={name(shown.paper)}
        annotations={shown.notes}
        changes={changes}
        mayAnnotate={mayAnnotate}
      />
    </div>
  );
}
