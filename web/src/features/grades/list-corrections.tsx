/** Only courses from earlier versions can have totals to correct, so the others don't load the notice and its dialog. */
import { useRead } from "../../client/data.ts";
import { lazyPart } from "../../shared/lazy-part.ts";

const AcceptCorrections = lazyPart(async () => (await import("./accept-corrections.tsx")).AcceptCorrections);

export function Corrections({ courseId }: { readonly courseId: string }) {
  const found = useRead("grades.listCorrections", { courseId }).data;
  if (found === undefined || found.studentCount === 0) return null;
  return <AcceptCorrections courseId={courseId} found={found} />;
}
