/** Matches scanned papers to students. Staff confirm proposed matches in a list, and match the other papers one at a time by typing a name. */

import { type KeyboardEvent, useId, useState } from "react";
import { foldText } from "../../../../../src/base/folding.ts";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { runCommand, useRead } from "../../../client/data.ts";
import { useEditing } from "../../../client/live/editing.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { missingText, orToast, Scan, urlOf, useExam } from "../exam-page.tsx";

type Listed = ReadOutput<"paper-exams.listPapersToMatch">;
type Item = Listed["papers"][number];
type Student = Listed["withoutPaper"][number];
type Shown = keyof Listed["counts"];

const tabs = ["proposed", "unknown", "matched"] as const;
const resultsMax = 8;

export function Names() {
  const { examId } = useExam();
  const counts = useRead("paper-exams.listPapersToMatch", { examId }).data?.counts;
  const [chosen, setChosen] = useState<Shown | null>(null);
  const [after, setAfter] = useState(0);
  const show = chosen ?? tabs.find((tab) => counts?.[tab] !== 0) ?? "unknown";
  const found = useRead("paper-exams.listPapersToMatch", { examId, show, after });
  return (
    <>
      <p className="soft prose">{text("paper.matchLead")}</p>
      <div className="stack-wide">
        {counts && (
          <Segments
            label={text("paper.step.match")}
            options={tabs.map((value) => ({
              value,
              label: text(`paper.show.${value}`, { count: counts[value] }),
            }))}
            value={show}
            onChange={(next) => {
              setChosen(next);
              setAfter(0);
            }}
          />
        )}
        <Loaded of={found}>
          {(listed) => (
            <>
              {listed.papers.length === 0 && <p className="soft">{text(`paper.none.${show}`)}</p>}
              {show === "unknown" ? (
                <OneByOne listed={listed} onMore={setAfter} />
              ) : (
                <NameList listed={listed} isProposed={show === "proposed"} onMore={setAfter} />
              )}
              {listed.withoutPaper.length > 0 && (
                <details open={listed.counts.proposed + listed.counts.unknown === 0}>
                  <summary>{text("paper.withoutPaper", { count: listed.withoutPaper.length })}</summary>
                  <ul className="list">
                    {listed.withoutPaper.map((student) => (
                      <li key={student.personId}>
                        <StudentName student={student} />
                      </li>
                    ))}
                  </ul>
                </details>
              )}
            </>
          )}
        </Loaded>
      </div>
    </>
  );
}

function StudentName({ student }: { readonly student: Student }) {
  return (
    <span>
      <bdi className="item-title">{student.name}</bdi>{" "}
      <span className="soft number">{student.studentNumber}</span>
    </span>
  );
}

function NamePicture({ paper: { file, number } }: { readonly paper: Item }) {
  const hidesNames = useHidesNames();
  return file === null ? (
    <p className="soft">{missingText([1])}</p>
  ) : (
    <Scan file={file} alt={hidesNames ? text("paper.nameRegion") : text("paper.nameOn", { number })} />
  );
}

/** Whether the exam is graded anonymously. If it is, this list has neither the paper numbers nor the ids that graders see. */
function useHidesNames(): boolean {
  return useExam().found.data?.progress?.hidesNames !== false;
}

function useMatch() {
  const { examId } = useExam();
  return async (pairs: readonly (readonly [Item, Student])[]) => {
    const matches = pairs.map(([{ paperId }, { personId }]) => ({ paperId, studentId: personId }));
    await runCommand("paper-exams.matchPapers", { examId, matches });
    const undo = () =>
      orToast(Promise.all(matches.map(({ paperId }) => runCommand("paper-exams.unmatchPaper", { paperId }))));
    toast(text("paper.matchDone", { count: pairs.length, name: pairs[0]?.[1].name ?? "" }), undo);
  };
}

interface PapersProps {
  readonly listed: Listed;
  /** Shows the papers after this number. */
  readonly onMore: (after: number) => void;
}

function NameList({ listed, isProposed, onMore }: PapersProps & { readonly isProposed: boolean }) {
  const match = useMatch();
  const hidesNames = useHidesNames();
  const [doubted, setDoubted] = useState<readonly string[]>([]);
  const [wrong, setWrong] = useState<Item | null>(null);
  // New scans must not slip into a list that someone has already checked.
  useEditing(isProposed);
  const { papers, hasMore } = listed;
  const confirmed = papers.flatMap((paper) =>
    paper.student && !doubted.includes(paper.paperId) ? [[paper, paper.student] as const] : [],
  );
  return (
    <div className="stack">
      <ul className="paper-names">
        {papers.map((paper) => (
          <li key={paper.paperId}>
            <NamePicture paper={paper} />
            {doubted.includes(paper.paperId) && isProposed ? (
              <RosterSearch
                students={[...listed.withoutPaper, ...listed.formerStudents]}
                onChoose={(student) => orToast(match([[paper, student]]))}
              />
            ) : (
              <div className="stack-tight">
                {paper.student && <StudentName student={paper.student} />}
                <div className="row">
                  {!hidesNames && (
                    <span className="faint">{text("paper.numbered", { number: paper.number })}</span>
                  )}
                  <IfOpen>
                    <Button
                      look="link"
                      onPress={() => (isProposed ? setDoubted([...doubted, paper.paperId]) : setWrong(paper))}
                    >
                      {text("paper.wrongStudent")}
                    </Button>
                  </IfOpen>
                </div>
              </div>
            )}
          </li>
        ))}
      </ul>
      <div className="row">
        {isProposed && confirmed.length > 0 && (
          <IfOpen>
            <Button look="primary" onPress={() => orToast(match(confirmed).then(() => scrollTo(0, 0)))}>
              {text("paper.confirmNames", { count: confirmed.length })}
            </Button>
          </IfOpen>
        )}
        {hasMore && <Button onPress={() => onMore(papers.at(-1)?.number ?? 0)}>{text("paper.next")}</Button>}
      </div>
      {wrong !== null && (
        <ConfirmDialog
          title={text("paper.unmatchTitle")}
          isOpen
          confirmLabel={text("paper.unmatch")}
          cancelLabel={text("cancel")}
          onClose={() => setWrong(null)}
          onConfirm={async (key) =>
            void (await runCommand("paper-exams.unmatchPaper", { paperId: wrong.paperId }, key))
          }
        >
          <p>{text("paper.unmatchText", { name: wrong.student?.name ?? "" })}</p>
        </ConfirmDialog>
      )}
    </div>
  );
}

function OneByOne({ listed: { papers, withoutPaper, formerStudents, hasMore }, onMore }: PapersProps) {
  const { path } = useExam();
  const match = useMatch();
  const hidesNames = useHidesNames();
  const [passed, setPassed] = useState<readonly string[]>([]);
  const [paper, next] = papers.filter(({ paperId }) => !passed.includes(paperId));
  const pass = ({ paperId }: Item) => setPassed((ids) => [...ids, paperId]);
  if (paper === undefined) {
    const goOn = () => (hasMore ? onMore(papers.at(-1)?.number ?? 0) : setPassed([]));
    return (
      papers.length > 0 && (
        <div>
          <Button onPress={goOn}>{text(hasMore ? "paper.next" : "paper.showSkipped")}</Button>
        </div>
      )
    );
  }
  function choose(item: Item, student: Student) {
    // Move on to the next paper while this match is being saved.
    pass(item);
    orToast(
      match([[item, student]]).finally(() => setPassed((ids) => ids.filter((id) => id !== item.paperId))),
    );
  }
  return (
    <div className="paper-placing">
      <NamePicture paper={paper} />
      {next?.file && <link rel="preload" as="image" href={urlOf(next.file)} />}
      <div className="stack">
        <div className="row">
          {!hidesNames && (
            <PlaceLink href={`${path}/results/${paper.paperId}`}>
              {text("paper.numbered", { number: paper.number })}
            </PlaceLink>
          )}
          <span className="grow soft">
            {paper.digits !== "" && text("paper.filledIn", { digits: paper.digits })}
          </span>
          <Button look="quiet" onPress={() => pass(paper)}>
            {text("paper.skip")}
          </Button>
        </div>
        <RosterSearch
          key={paper.paperId}
          students={[...withoutPaper, ...formerStudents]}
          onChoose={(student) => choose(paper, student)}
        />
      </div>
    </div>
  );
}

/** Nothing is offered before someone types, so Enter can't choose a student by accident. */
function RosterSearch({
  students,
  onChoose,
}: {
  readonly students: readonly Student[];
  readonly onChoose: (student: Student) => void;
}) {
  const [typed, setTyped] = useState("");
  const [at, setAt] = useState(0);
  const id = useId();
  const words = foldText(typed)
    .split(/[\s,]+/)
    .filter((word) => word !== "");
  const rankOf = ({ name, studentNumber }: Student) => {
    const own = foldText(`${name} ${studentNumber}`);
    return words.reduce(
      (sum, word) => sum + (` ${own}`.includes(` ${word}`) ? 0 : own.includes(word) ? 1 : Infinity),
      0,
    );
  };
  const found =
    words.length === 0
      ? []
      : students
          .filter((each) => rankOf(each) < Infinity)
          .sort((one, other) => rankOf(one) - rankOf(other))
          .slice(0, resultsMax);

  function onKeyDown(event: KeyboardEvent) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const student = found[at];
    if (step !== undefined) setAt((at + step + found.length) % (found.length || 1));
    else if (event.key === "Enter" && student !== undefined && !event.nativeEvent.isComposing)
      onChoose(student);
    else return;
    event.preventDefault();
  }

  return (
    <div className="stack-tight">
      <label className="field-label" htmlFor={id}>
        {text("paper.findStudent")}
      </label>
      <input
        id={id}
        ref={focusOnce}
        className="input"
        role="combobox"
        data-unkept=""
        autoComplete="off"
        aria-expanded={found.length > 0}
        aria-controls={`${id}-list`}
        {...(found.length > 0 && { "aria-activedescendant": `${id}-${at}` })}
        value={typed}
        onChange={({ target }) => {
          setTyped(target.value);
          setAt(0);
        }}
        onKeyDown={onKeyDown}
      />
      <div
        id={`${id}-list`}
        role="listbox"
        aria-label={text("paper.findStudent")}
        hidden={found.length === 0}
      >
        {found.map((student, index) => (
          <button
            key={student.personId}
            id={`${id}-${index}`}
            type="button"
            role="option"
            tabIndex={-1}
            className="paper-option"
            aria-selected={index === at}
            onClick={() => onChoose(student)}
          >
            <StudentName student={student} />
          </button>
        ))}
      </div>
      <p className="faint">
        {text(words.length > 0 && found.length === 0 ? "paper.noStudent" : "paper.findHint")}
      </p>
    </div>
  );
}

const focusOnce = (input: HTMLInputElement | null) => input?.focus({ preventScroll: true });
