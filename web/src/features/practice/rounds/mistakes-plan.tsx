import { useRead } from "../../../client/data.ts";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

/** Says that a round begins with what the student missed in a quiz or game, or why it doesn't. */
export function MistakesPlan({ courseId }: { readonly courseId: string }) {
  const plan = useRead("practice.getOverview", { courseId }).data?.mistakes;
  return plan ? <p className="soft">{text(`mistake.plan.${plan}`)}</p> : null;
}
