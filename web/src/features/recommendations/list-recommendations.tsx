/** What a student could open next in a course, and why. */

import { Loaded } from "../../app/frame/loaded.tsx";
import { useRead } from "../../client/data.ts";
import { useCourse } from "../../shared/course/course-context.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { EmptyState } from "../../ui/elements.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import "./recommendations.css";

const icons = { reading: "book", recording: "play", questions: "task" } as const;

export function RecommendationsPage() {
  const { courseId, myRole } = useCourse();
  const isStudent = myRole === "student";
  // Each answer asks the embedding model, and a list that reorders itself is hard to use.
  const list = useRead(
    "recommendations.listRecommendations",
    { courseId },
    { enabled: isStudent, live: false },
  );
  if (!isStudent) return <Notice>{text("recommended.onlyStudents")}</Notice>;
  return (
    <section className="stack" aria-labelledby="recommended">
      <h2 id="recommended">{text("recommended.title")}</h2>
      <Loaded of={list}>
        {({ items, isPersonalized }) => (
          <>
            {items.length === 0 ? (
              <EmptyState icon="check" title={text("recommended.none")} hint={text("recommended.noneHint")} />
            ) : (
              <ul className="list recommendations">
                {items.map(({ id, title, path, medium, moduleTitle, reason }) => (
                  <li key={id}>
                    <span className="recommendation-icon">
                      <Icon name={icons[medium]} />
                    </span>
                    <div className="grow">
                      <PlaceLink className="item-title" href={path}>
                        {title}
                      </PlaceLink>
                      <p className="faint">
                        {[text(`recommended.medium.${medium}`), moduleTitle].filter(Boolean).join(" · ")}
                      </p>
                      <p className="recommendation-reason">
                        {text(`recommended.reason.${reason.kind}`, { about: reason.about ?? "" })}
                      </p>
                    </div>
                  </li>
                ))}
              </ul>
            )}
            <p className="faint">
              {text(isPersonalized ? "recommended.personal" : "recommended.notPersonal")}{" "}
              <PlaceLink href="/privacy">{text("recommended.settings")}</PlaceLink>
            </p>
          </>
        )}
      </Loaded>
    </section>
  );
}
