/** The whiteboard on the stage. The editor only loads for people who may draw. */
import { useSyncExternalStore } from "react";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Skeleton } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { useClass } from "../live/class-context.ts";
import { Pager } from "../live/pager.tsx";
import { BoardPicture, pagesMax } from "./board-picture.tsx";

const BoardEditor = lazyPart(
  async () => {
    const { BoardEditor, loadStyles } = await import("./board-editor.tsx");
    await loadStyles();
    return BoardEditor;
  },
  <Skeleton />,
);

export function Whiteboard() {
  const { board, view, me, send } = useClass();
  const shapes = useSyncExternalStore(board.subscribe, board.shapes);
  const { boardPage: page } = view;
  const isHost = me.host !== undefined;
  if (shapes === null) return <Skeleton />;
  const pager = (
    <Pager
      label={text("live-classes.board.page", { page })}
      page={page}
      pageCount={pagesMax}
      onTurn={isHost ? (boardPage) => void send("setStage", { boardPage }) : null}
    />
  );
  if (isHost || view.studentsDraw) return <BoardEditor shapes={shapes} pager={pager} />;
  return (
    <>
      <div className="class-canvas">
        <BoardPicture shapes={shapes} firstPage={page} />
      </div>
      {pager}
    </>
  );
}
