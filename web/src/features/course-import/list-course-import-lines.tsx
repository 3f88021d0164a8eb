/** What happens to each item of an import. Questions come last, because there can be thousands. */
import { useState } from "react";
import { Paged } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { usePages } from "../../client/data.ts";
import { FidelityLine, FidelityReport, type Outcome } from "../../shared/imports/fidelity-report.tsx";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

type Line = ReadOutput<"course-import.listCourseImportLines">["items"][number];

export function ImportLines({ one }: { readonly one: ReadOutput<"course-import.getCourseImport"> }) {
  const [shown, setShown] = useState<Outcome | "all">("all");
  const filter = { importId: one.importId, ...(shown === "all" ? {} : { outcome: shown }) };
  const content = usePages("course-import.listCourseImportLines", { ...filter, questions: false });
  const questions = usePages("course-import.listCourseImportLines", { ...filter, questions: true });
  return (
    <FidelityReport title={text("course-import.items")} counts={one} shown={shown} onShow={setShown}>
      <Paged of={content}>{(lines) => <Lines lines={lines} />}</Paged>
      {questions.data?.pages[0]?.items[0] !== undefined && (
        <>
          <h3>{text("course-import.questions")}</h3>
          <Paged of={questions}>{(lines) => <Lines lines={lines} />}</Paged>
        </>
      )}
    </FidelityReport>
  );
}

function Lines({ lines }: { readonly lines: readonly Line[] }) {
  if (lines.length === 0) return null;
  return (
    <ul className="list">
      {lines.map(({ position, kind, title, place, outcome, notes, status, reason, path }) => (
        <FidelityLine
          key={position}
          title={path === null ? title : <PlaceLink href={path}>{title}</PlaceLink>}
          outcome={outcome}
          notes={reason === null ? notes : [reason, ...notes]}
          facts={[
            text(`course-import.kind.${kind}`),
            place,
            status !== "new" && status !== "added" && text(`course-import.status.${status}`),
          ]
            .filter(Boolean)
            .join(" · ")}
        />
      ))}
    </ul>
  );
}
