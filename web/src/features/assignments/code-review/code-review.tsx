/** An attempt with code: its files as a tree, one of them with its notes, and what has changed since the attempt before. */
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { useRemembered } from "../../../shared/remembered.ts";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { AnnotatedPaper } from "../annotations/annotated-paper.tsx";
import {
  type Annotation,
  idOfTarget,
  isCode,
  numberAnnotations,
  type Paper,
  type Target,
  urlOfFile,
  usePapers,
} from "../annotations/annotation.ts";
import { DownloadPaper } from "../annotations/download-paper.tsx";
import type { Change } from "../annotations/unsent-changes.ts";
import { type AttemptFile, compareFiles, neverChanges, useAttemptFiles } from "./attempt-files.ts";
import { CodeFile } from "./code-file.tsx";
import { FileTree, likelyStart } from "./file-tree.tsx";
import { NoteIndex } from "./note-index.tsx";
import { isOn, type PlacedNote, usePlacedNotes } from "./placed-notes.ts";
import "./code-review.css";
import "./messages.ts";

interface CodeReviewProps {
  readonly target: Target;
  readonly papers: readonly Paper[];
  /** The attempts that can be opened, the latest first. */
  readonly offered: readonly number[];
  /** Those that can be compared with, oldest first. */
  readonly attempts: readonly number[];
  readonly annotations: readonly Annotation[];
  readonly changes: readonly Change[];
  readonly mayAnnotate: boolean;
  readonly hidesNames: boolean;
  readonly mainFile: string | null;
}

export function CodeReview(props: CodeReviewProps) {
  const { target, papers, offered, annotations, hidesNames } = props;
  const [chosen, setChosen] = useState<number>();
  const attempt = offered.find((each) => each === chosen) ?? offered[0] ?? 1;
  const papersOf = (number: number) => papers.filter((paper) => paper.attempt === number);
  const files = useAttemptFiles(target, papersOf(attempt), hidesNames);
  const options = offered.map((each) => {
    const hashes = papersOf(each).map(({ sha256 }) => sha256);
    const count = annotations.filter(({ sha256 }) => hashes.includes(sha256)).length;
    const name = text("code.attemptNumber", { attempt: each });
    return { value: String(each), label: inOneLine(name, count > 0 && text("notes.count", { count })) };
  });
  return (
    <>
      {offered.length > 1 && (
        <Select
          label={text("code.attempt")}
          options={options}
          value={String(attempt)}
          onChange={(value) => setChosen(Number(value))}
        />
      )}
      <Loaded of={files} lines={8}>
        {(loaded) => <AttemptCode key={attempt} {...props} attempt={attempt} files={loaded} />}
      </Loaded>
    </>
  );
}

interface AttemptCodeProps extends CodeReviewProps {
  readonly attempt: number;
  readonly files: readonly AttemptFile[];
}

function AttemptCode(props: AttemptCodeProps) {
  const { target, attempt, files, annotations, changes, mayAnnotate, hidesNames } = props;
  const earlierAttempt = props.attempts.findLast((each) => each < attempt);
  const [compares, setCompares] = useRemembered("compares-attempts");
  const { comparison, failed } = useComparison(props, compares === "yes" ? earlierAttempt : undefined);
  const { notes, searched } = usePlacedNotes(files, annotations);
  // After a reload, the grader continues with the note that wasn't sent yet.
  const [opened, setOpened] = useState<{ readonly key: string; readonly noteId?: string } | null>(() => {
    const unsent = notes.findLast(({ annotation }) => changes.some((each) => each.annotation === annotation));
    return unsent === undefined ? null : placeOf(unsent);
  });
  const [isListOpen, setListOpen] = useState(false);
  const listed = [...files, ...(comparison?.removed ?? [])];
  const file =
    listed.find(({ key }) => key === opened?.key) ??
    (mayAnnotate ? undefined : notes[0]?.file) ??
    files.find(({ path }) => path === props.mainFile) ??
    likelyStart(files);
  const paper = file?.paper ?? files[0]?.paper;
  const change = file && comparison?.changes.get(file.key);
  const problem = failed ?? searched;

  function open(place: typeof opened) {
    setOpened(place);
    setListOpen(false);
  }

  return (
    <div className="code-review" data-list={isListOpen}>
      <div className="annotation-tools code-tools">
        <Button look="quiet" icon="list" aria-expanded={isListOpen} onPress={() => setListOpen(!isListOpen)}>
          {text("code.files")}
        </Button>
        {earlierAttempt !== undefined && (
          <Checkbox
            isKept={false}
            isSelected={compares === "yes"}
            onChange={(isOn) => setCompares(isOn ? "yes" : "")}
          >
            {text("code.compare", { attempt: earlierAttempt })}
          </Checkbox>
        )}
        {paper !== undefined && "file" in paper && isCode(paper) && (
          <DownloadPaper
            paper={paper}
            annotations={[]}
            getUrl={() => urlOfFile(target, paper.attempt, paper.place)}
          />
        )}
      </div>
      <ErrorNotice error={problem.error} onRetry={() => void problem.refetch()} />
      <div className="code-panes">
        <div className="code-side">
          <FileTree
            files={listed}
            current={file}
            notes={notes}
            changes={comparison?.changes}
            onOpen={({ key }) => open({ key })}
          />
          {hidesNames && <p className="faint">{text("code.namesHidden")}</p>}
          <NoteIndex
            notes={notes}
            mayAnnotate={mayAnnotate && paper !== undefined && isCode(paper)}
            onOpen={(note) => open(placeOf(note))}
          />
        </div>
        <div className="code-main">
          {file === undefined ? (
            <EmptyState icon="file" title={text("code.nothing")} hint={text("code.leftOutHint")} />
          ) : isCode(file.paper) ? (
            <CodeFile
              key={file.key}
              target={target}
              file={file}
              notes={notes.filter((note) => isOn(note, file))}
              changes={changes}
              sought={opened?.key === file.key ? opened : null}
              mayAnnotate={mayAnnotate && change !== "removed"}
              compared={comparison && { change, earlier: comparison.earlier.get(file.key) }}
            />
          ) : (
            <AnnotatedPaper
              key={file.key}
              target={target}
              paper={file.paper}
              title={file.path}
              annotations={numberAnnotations(annotations, file.paper.sha256)}
              changes={changes}
              mayAnnotate={mayAnnotate && change !== "removed"}
            />
          )}
        </div>
      </div>
    </div>
  );
}

const placeOf = ({ file, annotation }: PlacedNote) => ({ key: file.key, noteId: annotation.annotationId });

/** Compares the files with those of the attempt `earlier`, if there is one. */
function useComparison({ target, papers, files, attempt, hidesNames }: AttemptCodeProps, earlier?: number) {
  // Students have the papers of all their attempts. Graders get one attempt at a time.
  const known = papers.filter((paper) => paper.attempt === earlier);
  const submissionId = idOfTarget(target);
  const found = useRead(
    "assignments.getSubmission",
    { submissionId, attempt: earlier, filter: "work" },
    { enabled: earlier !== undefined && known.length === 0, live: false },
  );
  const work = found.data?.work;
  const fetched = usePapers(work?.submissionId === submissionId && work.attempt === earlier ? [work] : []);
  const before = known.length > 0 ? known : fetched;
  const earlierFiles = useAttemptFiles(target, before?.length ? before : undefined, hidesNames);
  const compared = useQuery({
    ...neverChanges,
    queryKey: ["compared attempts", submissionId, attempt, earlier],
    enabled: earlierFiles.data !== undefined,
    queryFn: () => compareFiles(files, earlierFiles.data ?? []),
  });
  return {
    comparison: compared.data,
    failed: [found, earlierFiles, compared].find(({ error }) => error !== null),
  };
}
