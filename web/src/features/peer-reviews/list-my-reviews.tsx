/** The reviews that a student has to write, and those of their own work. */
import { useRouter } from "@tanstack/react-router";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { dateTimeIn } from "../../shared/dates/course-dates.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Button } from "../../ui/button.tsx";
import { Badge } from "../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { type RoundProps, reviewPath } from "./round.ts";
import "./messages.ts";

type Mine = ReadOutput<"reviews.listMyReviews">;
const tones = { started: "accent", submitted: "good", hidden: "danger" } as const;

export function MyReviews({ courseId, round, timeZone }: RoundProps) {
  const found = useRead("reviews.listMyReviews", { roundId: round.roundId });

  function status({ mayReview, opensAt, dueAt }: Mine): string {
    if (opensAt === null) return text("peer.noDueDate");
    if (!mayReview) return text("peer.opens", { when: dateTimeIn(opensAt, timeZone) });
    return dueAt === null ? text("peer.nothingYet") : text("peer.due", { when: dateTimeIn(dueAt, timeZone) });
  }

  return (
    <Loaded of={found}>
      {(mine) => (
        <div className="stack-wide">
          <section className="section" aria-labelledby="to-write">
            <h2 id="to-write">{text("peer.toWrite")}</h2>
            <p className="soft">{status(mine)}</p>
            {!mine.mayReview && round.anonymous && (
              <Notice title={text("peer.leaveNameOut")}>{text("peer.fileTypes")}</Notice>
            )}
            {!round.allowsRevision && mine.toWrite.some(({ state }) => state === "to_do") && (
              <Notice title={text("peer.endsSubmitting")}>{text("peer.endsSubmittingHint")}</Notice>
            )}
            {mine.mayReview && mine.toWrite.length > 0 && (
              <ToWrite courseId={courseId} reviews={mine.toWrite} />
            )}
          </section>
          <section className="section" aria-labelledby="received">
            <h2 id="received">{text("peer.received")}</h2>
            <p className="soft">
              {text(mine.receivedIds.length === 0 ? "peer.noneReceived" : "peer.notAGrade")}
            </p>
            {mine.receivedIds.length > 0 && (
              <ul className="list">
                {mine.receivedIds.map((reviewId, at) => (
                  <li key={reviewId}>
                    <PlaceLink className="item-title" href={reviewPath(courseId, reviewId)}>
                      {text("peer.reviewNumber", { number: at + 1 })}
                    </PlaceLink>
                  </li>
                ))}
              </ul>
            )}
          </section>
        </div>
      )}
    </Loaded>
  );
}

function ToWrite({ courseId, reviews }: { readonly courseId: string; readonly reviews: Mine["toWrite"] }) {
  const router = useRouter();
  const start = useCommand("reviews.startReview");
  const open = (reviewId: string) =>
    start.run({ reviewId }).then(
      () => router.history.push(reviewPath(courseId, reviewId)),
      () => undefined,
    );
  return (
    <>
      <ErrorNotice error={start.error} />

      <ul className="list">
        {reviews.map(({ reviewId, state, isExtra, isErased }, at) => {
          const title = text("peer.submissionNumber", { number: at + 1 });
          return (
            <li key={reviewId}>
              <div className="grow">
                {state === "to_do" || isErased ? (
                  <p className="item-title">{title}</p>
                ) : (
                  <PlaceLink className="item-title" href={reviewPath(courseId, reviewId)}>
                    {title}
                  </PlaceLink>
                )}
                {isExtra && <p className="faint">{text("peer.extra")}</p>}
              </div>
              {state === "to_do" ? (
                <IfOpen>
                  <Button isDisabled={start.isPending} onPress={() => void open(reviewId)}>
                    {text("peer.start")}
                  </Button>
                </IfOpen>
              ) : (
                <Badge tone={tones[state]}>{text(`peer.state.${state}`)}</Badge>
              )}
            </li>
          );
        })}
      </ul>
    </>
  );
}
