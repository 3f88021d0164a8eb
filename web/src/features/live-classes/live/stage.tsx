/** The large part of the classroom, which shows everyone what the host has chosen. A shared screen comes first. */
import { useState } from "react";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Button } from "../../../ui/button.tsx";
import { Skeleton } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { useMedia } from "../../../ui/media.ts";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { hostPath, joinPath } from "../../games/paths.ts";
import { Whiteboard } from "../board/whiteboard.tsx";
import { AddSlides } from "../class/add-slides.tsx";
import { MeetingLink } from "../class/lobby.tsx";
import { Tiles, Video } from "../media/tiles.tsx";
import { useClass } from "./class-context.ts";

const Slides = lazyPart(async () => (await import("./slides.tsx")).Slides, <Skeleton />);
const ChooseGame = lazyPart(async () => (await import("./choose-game.tsx")).ChooseGame);

const kinds = ["people", "slides", "board", "game"] as const;

export function Stage() {
  const { liveClass, view, me, call } = useClass();
  const isNarrow = useMedia("(max-width: 56rem)");
  const { slides } = liveClass;
  const { shows, game } = view;
  const sharer = call.tiles.find(({ screen }) => screen !== null);
  const isGallery = shows === "people" && sharer === undefined;
  return (
    <>
      {me.host !== undefined && <StageChoice />}
      <section
        className="class-stage"
        data-shows={sharer ? "screen" : shows}
        aria-label={text("live-classes.stage")}
      >
        {isGallery && (call.tiles.length > 0 ? <Tiles countMax={isNarrow ? 4 : 16} /> : <NoVideo />)}
        {sharer?.screen && (
          <Video track={sharer.screen} label={text("live-classes.screenOf", { name: sharer.name })} />
        )}
        {!sharer && shows === "slides" && slides !== null && (
          <Slides key={slides.sha256} bytes={slides.bytes} />
        )}
        {!sharer && shows === "board" && <Whiteboard />}
        {!sharer && shows === "game" && game !== null && (
          <iframe
            key={game.gameId}
            title={text("live-classes.shows.game")}
            src={me.host ? hostPath(game.gameId) : joinPath(game.code)}
          />
        )}
      </section>
      {!isGallery && <Tiles countMax={isNarrow ? 3 : 6} />}
    </>
  );
}

function NoVideo() {
  const { liveClass, view, me, call } = useClass();
  const isConnecting = liveClass.hasVideo && call.problem === null;
  return (
    <div className="class-placeholder">
      <Icon name="people" />
      <p className="notice-title">{text("live-classes.present", { count: view.presentCount })}</p>
      <p className="soft">
        {text(
          isConnecting
            ? "live-classes.call.connecting"
            : me.host
              ? "live-classes.emptyStageHost"
              : "live-classes.emptyStage",
        )}
      </p>
      <MeetingLink url={liveClass.meetingUrl} />
    </div>
  );
}

/** Slides and games are chosen in a dialog the first time. */
function StageChoice() {
  const { liveClass, view, send } = useClass();
  const [dialog, setDialog] = useState<"slides" | "game" | null>(null);
  const close = () => setDialog(null);
  const { shows } = view;
  function choose(kind: (typeof kinds)[number]) {
    if (kind === "slides" && liveClass.slides === null) setDialog(kind);
    else if (kind === "game" && view.game === null) setDialog(kind);
    else void send("setStage", { shows: kind });
  }
  return (
    <div className="row row-apart">
      <Segments
        label={text("live-classes.shows")}
        options={kinds.map((value) => ({ value, label: text(`live-classes.shows.${value}`) }))}
        value={shows}
        onChange={choose}
      />
      {(shows === "slides" || shows === "game") && (
        <Button look="quiet" onPress={() => setDialog(shows)}>
          {text(shows === "slides" ? "live-classes.slides.replace" : "live-classes.game.other")}
        </Button>
      )}
      {dialog === "slides" && (
        <AddSlides
          liveClass={liveClass}
          onAdded={() => void send("setStage", { shows: "slides", slide: 1 })}
          onClose={close}
        />
      )}
      {dialog === "game" && <ChooseGame onClose={close} />}
    </div>
  );
}
