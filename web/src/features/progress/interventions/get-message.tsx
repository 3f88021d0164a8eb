/** A message from an instructor, as its recipient sees it. */
import { useParams } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

export function MessagePage() {
  const { courseId, mayTeach } = useCourse();
  const { messageId = "" } = useParams({ strict: false });
  const message = useRead("progress.getMessage", { interventionId: messageId });
  return (
    <Loaded of={message}>
      {({ title, body, from, at }) => (
        <article className="card stack prose">
          <div>
            <h2>{title}</h2>
            <p className="faint">
              {from.name} · <DateTime at={at} />
            </p>
          </div>
          <p className="preserve">{body}</p>
          {!mayTeach && (
            <div>
              <PlaceLink href={places.ask(courseId, {})} look="primary" icon="send">
                {text("message.reply")}
              </PlaceLink>
            </div>
          )}
        </article>
      )}
    </Loaded>
  );
}
