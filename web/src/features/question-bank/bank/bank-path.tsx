/** The way back from the bank's pages. */
import { useRead } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { text } from "../../../ui/text.ts";
import "./messages.ts";

export function BankPath({ courseId }: { readonly courseId: string }) {
  const course = useRead("courses.getCourse", { courseId }).data;
  return (
    <Breadcrumbs>
      <PlaceLink href={`/courses/${courseId}`}>{course?.title ?? "…"}</PlaceLink>
      <PlaceLink href={`/courses/${courseId}/question-bank`}>{text("bank.title")}</PlaceLink>
    </Breadcrumbs>
  );
}
