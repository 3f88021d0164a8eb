/** Puts one of the course's live games on the stage, or a new one. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { text } from "../../../ui/text.ts";
import { CreateGame } from "../../games/game/create-game.tsx";
import type { Game } from "../../games/game-types.ts";
import { useClass } from "./class-context.ts";

export function ChooseGame({ onClose }: { readonly onClose: () => void }) {
  const { liveClass, send } = useClass();
  const { courseId } = liveClass;
  const [isCreating, setCreating] = useState(false);
  const list = useRead("games.listGames", { courseId });
  function play({ gameId, code }: Game) {
    if (code !== null) void send("setStage", { shows: "game", game: { gameId, code } });
    onClose();
  }
  if (isCreating) return <CreateGame courseId={courseId} onLive={play} onClose={onClose} />;
  return (
    <Dialog title={text("live-classes.game.choose")} isOpen isLive onClose={onClose}>
      <Loaded of={list}>
        {({ games }) => {
          const open = games.filter(({ code, isOver }) => code !== null && !isOver);
          if (open.length === 0) return <p className="soft">{text("live-classes.game.none")}</p>;
          return (
            <ul className="list">
              {open.map((game) => (
                <li key={game.gameId}>
                  <span className="grow item-title">{game.title}</span>
                  <Button
                    icon="play"
                    aria-label={text("live-classes.game.playTitle", { title: game.title })}
                    onPress={() => play(game)}
                  >
                    {text("live-classes.game.play")}
                  </Button>
                </li>
              ))}
            </ul>
          );
        }}
      </Loaded>
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("cancel")}</Button>
        <Button icon="plus" onPress={() => setCreating(true)}>
          {text("live-classes.game.new")}
        </Button>
      </div>
    </Dialog>
  );
}
