/** The way back from the bank's pages. */
import { useRead } from "../../data.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../ui/breadcrumbs.tsx";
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
    <Breadcrumbs>
      <PlaceLink href={`/courses/${courseId}`}>{course?.title ?? "…"}</PlaceLink>
      <PlaceLink href={`/courses/${courseId}/quizzes`}>{text("bank.quizzes")}</PlaceLink>
      {!isBank && <PlaceLink href={`/courses/${courseId}/items`}>{text("bank.title")}</PlaceLink>}
    </Breadcrumbs>
  );
}
