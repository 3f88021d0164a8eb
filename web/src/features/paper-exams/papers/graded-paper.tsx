/** A paper with its grades: question by question, or as it was written. */

import type { ReactNode } from "react";
import { useState } from "react";
import { DeductionList } from "../../../shared/grading/deduction-list.tsx";
import { lateAmountText } from "../../../shared/grading/late-rule.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { RubricResult } from "../../../shared/grading/rubric-result.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import type { Paper } from "../exam-page.tsx";
import { missingText, numbered, PaperPicture, pageName } from "../exam-page.tsx";

type Question = Paper["questions"][number];

export function WholePaper({
  paper,
  menuOf,
}: {
  readonly paper: Paper;
  readonly menuOf?: (page: Paper["pages"][number]) => ReactNode;
}) {
  const notes = paper.questions.flatMap(({ label, notes }) => numbered(notes, `${label}.`));
  return (
    <div className="stack paper-sheets">
      {paper.missingPages.length > 0 && <Notice tone="warm">{missingText(paper.missingPages)}</Notice>}
      {paper.pages.map((page) => (
        <div key={page.picture.pageId} className="stack-tight">
          <div className="row row-apart">
            <span className="faint">{pageName(page.number)}</span>
            {menuOf?.(page)}
          </div>
          <PaperPicture picture={page.picture} alt={pageName(page.number)} notes={notes} />
        </div>
      ))}
    </div>
  );
}

export const pointsOfText = ({ points, pointsMax }: Pick<Paper, "points" | "pointsMax">) =>
  text("grading.pointsOf", {
    points: points === null ? "–" : pointsText(points),
    max: pointsText(pointsMax),
  });

interface GradedPaperProps {
  readonly paper: Paper;
  readonly actionOf: (question: Question) => ReactNode;
  /** What comes below a question's answer and grade. */
  readonly footOf?: (question: Question) => ReactNode;
  readonly menuOf?: Parameters<typeof WholePaper>[0]["menuOf"];
}

export function GradedPaper({ paper, actionOf, footOf, menuOf }: GradedPaperProps) {
  const [view, setView] = useState<"questions" | "pages">(paper.points === null ? "pages" : "questions");
  const [isLarge, setLarge] = useState(false);
  return (
    <div className="stack" {...(isLarge && { "data-large": "" })}>
      <div className="row row-apart">
        <div>
          <p className="paper-total number">{pointsOfText(paper)}</p>
          {paper.lateDeduction && (
            <p className="soft">
              {text("paper.lateDeduction", {
                raw: pointsText(paper.lateDeduction.rawPoints),
                amount: lateAmountText(paper.lateDeduction),
              })}
            </p>
          )}
        </div>
        <div className="row">
          <Segments
            label={text("paper.view")}
            options={(["questions", "pages"] as const).map((value) => ({
              value,
              label: text(`paper.view.${value}`),
            }))}
            value={view}
            onChange={setView}
          />
          <span className="paper-zoom">
            <IconButton
              icon={isLarge ? "zoomOut" : "zoomIn"}
              label={text(isLarge ? "paper.zoomOut" : "paper.zoomIn")}
              onPress={() => setLarge(!isLarge)}
            />
          </span>
        </div>
      </div>
      {view === "pages" ? (
        <div className="paper-scroll" tabIndex={isLarge ? 0 : undefined}>
          <WholePaper paper={paper} {...(menuOf && { menuOf })} />
        </div>
      ) : (
        paper.questions.map((question) => {
          const { questionId, label, pictures, deductions, startPoints, pointsMax, comment } = question;
          const [name, notes] = [text("paper.question", { label }), numbered(question.notes)];
          return (
            <section key={questionId} className="card paper-graded" aria-label={name}>
              <div className="row row-apart">
                <h2>{name}</h2>
                <strong className="number">{pointsOfText(question)}</strong>
              </div>
              <div className="paper-scroll stack-tight" tabIndex={isLarge ? 0 : undefined}>
                {pictures.map((picture) => (
                  <PaperPicture key={picture.file.fileName} picture={picture} alt={name} notes={notes} />
                ))}
                {pictures.length === 0 && <p className="soft">{text("paper.noPicture")}</p>}
              </div>
              <div className="stack">
                {question.levels.length > 0 && <Levels question={question} />}
                <DeductionList deductions={deductions} {...(startPoints !== pointsMax && { startPoints })} />
                {notes.map((note) => (
                  <p key={note.label}>
                    <span className="paper-note">{note.label}</span> <bdi>{note.text}</bdi>
                  </p>
                ))}
                {comment !== "" && <Markdown source={comment} />}
                {actionOf(question)}
              </div>
              {footOf?.(question)}
            </section>
          );
        })
      )}
    </div>
  );
}

/** The levels of an answer, and what they count as if the rubric has another total than the question. */
function Levels({ question: { levels, startPoints } }: { readonly question: Question }) {
  const raw = pointsText(levels.reduce((sum, { points }) => sum + points, 0));
  const points = pointsText(startPoints);
  return (
    <>
      <RubricResult levels={levels} />
      {raw !== points && <p className="faint">{text("paper.levelsScaled", { raw, points })}</p>}
    </>
  );
}
