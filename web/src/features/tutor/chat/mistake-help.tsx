/** What a student can do about a wrong answer in a quiz or game: read, ask and practice. */
import { plainText } from "../../../../../src/shared/text/plain-text.ts";
import { useMe } from "../../../app/frame/me.ts";
import { useRead } from "../../../client/data.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { text } from "../../../ui/text.ts";
import { AskAbout } from "./ask-button.tsx";
import "../../../shared/practice/messages.ts";

interface MistakeHelpProps {
  readonly courseId: string;
  /** The quiz or game. */
  readonly subjectId: string;
  readonly answerId: string;
  /** The number of the question, from 1. */
  readonly number: number;
  /** In Markdown. The tutor only gets this, and no options or answers. */
  readonly question: string;
}

/** Nothing for other people than the student, or while closed-book work pauses practice and the tutor. */
export function MistakeHelp({ courseId, subjectId, answerId, number, question }: MistakeHelpProps) {
  const course = useRead("courses.getCourse", { courseId }).data;
  const enabled = useMe().view === null && course?.myRole === "student" && isOpen(course);
  const { data, error } = useRead("practice.listMistakes", { courseId, subjectId }, { enabled });
  if (!enabled || data === undefined || error !== null) return null;
  const { readingPath, practicePath } = data.items.find((each) => each.answerId === answerId) ?? {};
  const about = plainText(question.replaceAll(/\[\[[\w-]+\]\]/g, "…"));
  return (
    <nav className="row" aria-label={text("mistake.help", { number })}>
      {readingPath && (
        <PlaceLink look="plain" icon="book" href={readingPath}>
          {text("mistake.read")}
        </PlaceLink>
      )}
      <AskAbout id={`ask-tutor-${number}`} courseId={courseId} about={about} />
      {practicePath && (
        <PlaceLink look="plain" icon="again" href={practicePath}>
          {text("mistake.practice")}
        </PlaceLink>
      )}
    </nav>
  );
}
