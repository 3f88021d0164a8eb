/** The way back from the bank's pages. */
import { useRead } from "../../data.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { useText } from "../../ui/text.ts";
import "./messages.ts";

export function BankPath({
  courseId,
  isBank = false,
}: {
  readonly courseId: string;
  readonly isBank?: boolean;
}) {
  const text = useText();
  const course = useRead("courses.getCourse", { courseId }).data;
  return (
    <nav aria-label={text("path")}>
      <ol className="crumbs">
        <li>
          <PlaceLink href={`/courses/${courseId}`}>{course?.title ?? "…"}</PlaceLink>
        </li>
        <li>
          <PlaceLink href={`/courses/${courseId}/quizzes`}>{text("bank.quizzes")}</PlaceLink>
        </li>
        {!isBank && (
          <li>
            <PlaceLink href={`/courses/${courseId}/items`}>{text("bank.title")}</PlaceLink>
          </li>
        )}
      </ol>
    </nav>
  );
}
