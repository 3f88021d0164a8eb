/** Below a student's grade: what proposed it, and who decided. */
import { useParams } from "@tanstack/react-router";
import { useRead } from "../../../client/data.ts";
import { addMessages, text } from "../../../ui/text.ts";
import gradeOrigin from "../en/origin.json";

addMessages(gradeOrigin);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    gradeOrigin: typeof gradeOrigin;
  }
}

export function GradeOrigin({ answerId }: { readonly answerId: string }) {
  const { courseId = "" } = useParams({ strict: false });
  const origin = useRead("ai-grading.getGradeOrigin", { courseId, answerId }).data?.origin;
  if (!origin) return null;
  return (
    <p className="faint">
      {text(`gradeOrigin.${origin.source}`, { model: origin.model ?? "" })}{" "}
      {text(origin.isChanged ? "gradeOrigin.changed" : "gradeOrigin.accepted", { name: origin.decidedBy })}
    </p>
  );
}
