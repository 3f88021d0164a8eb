/** Before joining: the device check, and the button that starts or joins the class. */
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { LiveClass } from "../classes.ts";
import { DeviceCheck } from "../media/device-check.tsx";

export function Lobby({ liveClass, onJoin }: { readonly liveClass: LiveClass; readonly onJoin: () => void }) {
  const { classId, state, canHost, hasVideo, meetingUrl, slides } = liveClass;
  const start = useCommand("live-classes.startClass");
  const isLive = state === "live";
  return (
    <div className="class-lobby">
      <section className="card stack" aria-labelledby="way-in">
        <h2 id="way-in" aria-live="polite">
          {text(
            isLive
              ? "live-classes.lobby.live"
              : canHost
                ? "live-classes.lobby.ready"
                : "live-classes.lobby.waiting",
          )}
        </h2>
        <p className="soft">
          {text(
            isLive
              ? "live-classes.lobby.liveHint"
              : canHost
                ? "live-classes.lobby.readyHint"
                : "live-classes.lobby.waitingHint",
          )}
        </p>
        {canHost && slides !== null && (
          <p className="soft">{text("live-classes.slides.ready", { name: slides.fileName })}</p>
        )}
        {canHost && !hasVideo && meetingUrl === "" && (
          <p className="soft">{text("live-classes.lobby.noVideo")}</p>
        )}
        <ErrorNotice error={start.error} />
        <div className="row">
          {isLive && (
            <Button look="primary" onPress={onJoin}>
              {text("live-classes.join")}
            </Button>
          )}
          {!isLive && canHost && (
            <Button
              look="primary"
              isPending={start.isPending}
              onPress={() => void start.run({ classId }).then(onJoin, () => {})}
            >
              {text("live-classes.start")}
            </Button>
          )}
          {/* Otherwise, students who go straight to the meeting would count as absent. */}
          <MeetingLink url={meetingUrl} onOpen={isLive ? onJoin : undefined} />
        </div>
      </section>
      {hasVideo && <DeviceCheck />}
    </div>
  );
}

interface MeetingLinkProps {
  readonly url: string;
  readonly onOpen?: (() => void) | undefined;
}

/** Opens the meeting in another program, if the class has one. */
export function MeetingLink({ url, onOpen }: MeetingLinkProps) {
  if (url === "") return null;
  return (
    <a className="button" data-look="plain" href={url} target="_blank" rel="noreferrer" onClick={onOpen}>
      <Icon name="camera" />
      <span>{text("live-classes.openMeeting", { host: new URL(url).hostname })}</span>
    </a>
  );
}
