import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { EmptyState, PageHead } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { GameList } from "./game-list.tsx";

export function AllGamesPage() {
  const list = useRead("games.listGames", {});
  return (
    <>
      <PageHead
        title={text("games.title")}
        actions={
          <a className="button" data-look="primary" href="/play">
            {text("games.enterCode")}
          </a>
        }
      />
      <Loaded of={list}>
        {({ games }) =>
          games.length === 0 ? (
            <EmptyState icon="play" title={text("games.none")} hint={text("games.noneAnywhere")} />
          ) : (
            <GameList games={games} />
          )
        }
      </Loaded>
    </>
  );
}
