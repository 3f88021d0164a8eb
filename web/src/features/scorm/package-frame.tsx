/** Shows one part of a package in the player, and saves what it reports. */
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { command, read } from "../../client/client.ts";
import type { ReadOutput } from "../../client/contract.ts";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { hasEndedTry, type Launch, type PlayerMessage, type Value } from "./player/protocol.ts";
import player12 from "./player/scorm-12.ts?worker&url";
import player2004 from "./player/scorm-2004.ts?worker&url";

export interface PackageFrameProps {
  readonly one: ReadOutput<"scorm.getScormPackage">;
  readonly part: number;
  /** The host for packages. */
  readonly origin: string;
  readonly learner: { readonly id: string; readonly name: string };
  /** False for people who teach, and in an archived course. */
  readonly isSaved: boolean;
  readonly startsOver: boolean;
  readonly onClose: () => void;
}

/** Packages set many values in a row. */
const saveAfterMs = 1_000;
/** A package can refuse to be left. */
const leaveMsMax = 2_000;

export function PackageFrame({
  one,
  part,
  origin,
  learner,
  isSaved,
  startsOver,
  onClose,
}: PackageFrameProps) {
  const { packageId, title, standard } = one;
  const frame = useRef<HTMLIFrameElement>(null);
  const onLeft = useRef<() => void>(null);
  const [error, setError] = useState<unknown>(null);
  const saver = useSaver(packageId, part, setError);

  async function launch(player: Window) {
    const [{ path }, attempt] = await Promise.all([
      command("scorm.openScormPackage", { packageId }),
      read("scorm.getScormAttempt", { packageId, part }),
    ]);
    const isNewTry = startsOver || hasEndedTry(attempt.values);
    // The school must learn where one try ends, before the values of the next arrive.
    if (isNewTry && isSaved) await command("scorm.saveScormAttempt", { packageId, part, values: [] });
    const message: Launch = {
      ...attempt,
      path: path + attempt.address,
      title,
      learnerId: learner.id,
      learnerName: learner.name,
      ...(isNewTry && { values: [], status: "in_progress" }),
    };
    player.postMessage(message, origin);
  }

  const onMessage = useEffectEvent((event: MessageEvent<PlayerMessage>) => {
    const player = frame.current?.contentWindow;
    if (!player || event.source !== player || event.origin !== origin) return;
    if (event.data.kind === "ready") launch(player).catch(setError);
    else if (event.data.kind === "changed" && isSaved) saver.saveSoon(event.data.values);
    else if (event.data.kind === "left") onLeft.current?.();
  });
  useEffect(() => {
    const listener = (event: MessageEvent<PlayerMessage>) => onMessage(event);
    addEventListener("message", listener);
    return () => removeEventListener("message", listener);
  }, []);

  /** Stays open if something isn't saved, so that people can try again. A second press leaves anyway. */
  async function close() {
    await new Promise<void>((resolve) => {
      onLeft.current = resolve;
      setTimeout(resolve, leaveMsMax);
      frame.current?.contentWindow?.postMessage("leave", origin);
    });
    if ((await saver.saveNow()) || error !== null) onClose();
  }

  const script = (standard === "scorm_12" ? player12 : player2004).split("/").at(-1);
  return (
    <div className="stack-tight">
      <div className="row">
        <Button icon="close" onPress={() => void close()}>
          {text(isSaved ? "scorm.saveAndClose" : "scorm.close")}
        </Button>
        {document.fullscreenEnabled && (
          <Button icon="fit" look="quiet" onPress={() => void frame.current?.requestFullscreen()}>
            {text("scorm.fullScreen")}
          </Button>
        )}
      </div>
      <ErrorNotice error={error} />
      <iframe
        ref={frame}
        className="scorm-frame"
        title={title}
        src={`${origin}/packages/player/${script}`}
        sandbox="allow-scripts allow-same-origin allow-forms allow-modals allow-popups allow-downloads"
        allow="fullscreen; autoplay"
        referrerPolicy="no-referrer"
      />
    </div>
  );
}

/** Saves the latest values, one request at a time, so that older ones never overwrite newer ones. */
function useSaver(packageId: string, part: number, onResult: (error: unknown) => void) {
  const [saver] = useState(() => {
    let unsaved: readonly Value[] | null = null;
    let timer: number | undefined;
    let queue = Promise.resolve(true);

    async function send(): Promise<boolean> {
      const values = unsaved;
      if (values === null) return true;
      try {
        await command("scorm.saveScormAttempt", { packageId, part, values: [...values] });
        if (unsaved === values) unsaved = null;
        onResult(null);
        return true;
      } catch (error) {
        onResult(error);
        return false;
      }
    }

    function saveNow(): Promise<boolean> {
      clearTimeout(timer);
      timer = undefined;
      queue = queue.then(send);
      return queue;
    }

    return {
      saveNow,
      hasUnsaved: () => unsaved !== null,
      saveSoon(values: readonly Value[]) {
        unsaved = values;
        timer ??= window.setTimeout(saveNow, saveAfterMs);
      },
    };
  });
  useEffect(() => {
    function warn(event: BeforeUnloadEvent) {
      if (!saver.hasUnsaved()) return;
      event.preventDefault();
      void saver.saveNow();
    }
    addEventListener("beforeunload", warn);
    return () => {
      removeEventListener("beforeunload", warn);
      void saver.saveNow();
    };
  }, [saver]);
  return saver;
}
