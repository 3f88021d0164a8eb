/** What a student wrote for one question. The space bar shows their whole paper. */

import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { isShortcut, useKeys } from "../../../shared/grading/keys.ts";
import { placeIn } from "../../../shared/regions/place-in.ts";
import { Button } from "../../../ui/button.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { Note } from "../exam-page.tsx";
import { missingText, numbered, PaperPicture } from "../exam-page.tsx";
import { WholePaper } from "../papers/graded-paper.tsx";

export type Answer = ReadOutput<"paper-exams.getPaperAnswer">;

interface AnswerPicturesProps {
  readonly answer: Answer;
  readonly notes: readonly Note[];
  readonly onNote: (note: Note) => void;
}

export function AnswerPictures({ answer, notes, onNote }: AnswerPicturesProps) {
  const { paperId, label, pictures, boxes, missingPages, otherPages } = answer;
  // If the student didn't say where the answer is, the grader has to look for it.
  const [isWhole, setWhole] = useState(pictures.length === 0 && otherPages > 0);
  const paper = useRead("paper-exams.getPaper", { paperId }, { enabled: isWhole });
  const name = text("paper.question", { label });
  useKeys((event) => {
    const isOnControl =
      event.target instanceof Element && event.target.closest("button, summary, [type=checkbox]") !== null;
    if (event.key !== " " || !isShortcut(event) || isOnControl) return;
    event.preventDefault();
    setWhole(!isWhole);
  });
  const [first] = pictures;
  const addNote = (spot: Omit<Note, "text">) => onNote({ ...spot, text: "" });
  return (
    <section className="paper-answer stack" aria-label={name} tabIndex={0}>
      <div className="row">
        <Button look="quiet" icon="file" aria-keyshortcuts="Space" onPress={() => setWhole(!isWhole)}>
          {text(isWhole ? "paper.onlyAnswer" : "paper.view.pages")}{" "}
          <kbd className="level-key">{text("paper.spaceKey")}</kbd>
        </Button>
        {first && !isWhole && (
          <Button
            look="quiet"
            icon="edit"
            onPress={() =>
              addNote({
                pageId: first.pageId,
                x: first.box.right - 24,
                y: Math.min(first.box.bottom, first.box.top + 24 * (notes.length + 1)),
              })
            }
          >
            {text("paper.addNote")}
          </Button>
        )}
        {first && !isWhole && <span className="faint">{text("paper.noteHint")}</span>}
      </div>
      {isWhole ? (
        <Loaded of={paper}>{(whole) => <WholePaper paper={whole} />}</Loaded>
      ) : (
        <>
          {missingPages.length > 0 && <Notice tone="warm">{missingText(missingPages)}</Notice>}
          {otherPages > 0 && <Notice>{text("paper.hasOtherPages", { count: otherPages })}</Notice>}
          {first === undefined && <p className="soft">{text("paper.noPicture")}</p>}
          {pictures.map((picture) => (
            <PaperPicture
              key={picture.file.fileName}
              picture={picture}
              alt={name}
              notes={numbered(notes)}
              onSpot={addNote}
            >
              {picture === first &&
                boxes.map(
                  ({ box, isCorrect }) =>
                    isCorrect && (
                      <span
                        key={`${box.left} ${box.top}`}
                        className="paper-key"
                        style={placeIn(picture.box, box)}
                      />
                    ),
                )}
            </PaperPicture>
          ))}
          {boxes.length > 0 && (
            <p className="soft">{text(answer.isAutomatic ? "paper.readAutomatically" : "paper.doubtful")}</p>
          )}
        </>
      )}
    </section>
  );
}
