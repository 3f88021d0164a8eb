/** Suggests the tutor's answer, similar threads and materials while people type, because the answer may already exist. */
import { Link } from "@tanstack/react-router";
import { useRead } from "../../client/data.ts";
import { lazyPart } from "../../shared/lazy-part.ts";
import { addressOf } from "../../shared/links/place-address.ts";
import { useSettled } from "../../ui/settled.ts";
import { labelOf, text } from "../../ui/text.ts";
import type { TutorPreviewProps } from "../tutor/chat/preview.tsx";
import type { ThreadSubject } from "./about.tsx";
import "./messages.ts";
import "./forum.css";

const pauseMs = 400;
/** The pause in typing before the tutor is asked. It's longer, because the tutor needs a whole thought and costs more than a search. */
const tutorPauseMs = 1_200;
const charactersMin = 8;

const TutorPreview = lazyPart<TutorPreviewProps>(
  async () => (await import("../tutor/chat/preview.tsx")).TutorPreview,
);

interface SimilarProps {
  readonly courseId: string;
  readonly draft: string;
  readonly about: ThreadSubject;
}

export function Similar({ courseId, draft, about: { materialId, assignmentId } }: SimilarProps) {
  const typed = draft.trim().slice(0, 1_500);
  const settled = useSettled(typed, pauseMs);
  const question = useSettled(typed, tutorPauseMs);
  const isLong = settled.length >= charactersMin;
  const similar = useRead("search.findSimilar", { courseId, text: settled, limit: 5 }, { enabled: isLong });
  const items = isLong ? (similar.data?.items ?? []) : [];
  return (
    <section className="similar stack" aria-label={text("similar.title")} aria-live="polite">
      {items.length > 0 && (
        <div className="stack-tight">
          <p className="item-title">{text("similar.title")}</p>
          <ul className="stack-tight">
            {items.map((item) => {
              const page = item.places[0]?.page ?? null;
              return (
                <li key={`${item.kind} ${item.sourceId}`}>
                  <Link to={addressOf(item, item.places[0])} target="_blank">
                    {item.title}
                  </Link>{" "}
                  <span className="faint">
                    {labelOf(`kind.${item.kind}`)}
                    {page === null ? "" : ` · ${text("forum.onPage", { page })}`}
                  </span>
                </li>
              );
            })}
          </ul>
        </div>
      )}
      {question.length >= charactersMin && (
        <TutorPreview
          courseId={courseId}
          question={question}
          about={{ materialId, assignmentId }}
          title={text("similar.tutor")}
        />
      )}
    </section>
  );
}
