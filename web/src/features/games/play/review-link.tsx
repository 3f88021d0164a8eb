import { useEffect, useState } from "react";
import { read } from "../../../client/client.ts";
import { text } from "../../../ui/text.ts";
import { gamePath } from "../paths.ts";

/** Leads from the podium to the game's page, which shows what the player missed. A room doesn't name its course. */
export function ReviewLink({ gameId }: { readonly gameId: string }) {
  const [path, setPath] = useState("/games");
  useEffect(() => {
    read("games.getGame", { gameId }).then(
      (game) => setPath(gamePath(game)),
      // If this fails, the link keeps pointing to the list of games, which leads to the game too.
      () => {},
    );
  }, [gameId]);
  return (
    <a className="action" href={path}>
      {text("play.review")}
    </a>
  );
}
