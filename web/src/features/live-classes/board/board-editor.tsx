/** The whiteboard with its tools. It imports js-draw, so load this file when needed. */
import stylesUrl from "js-draw/Editor.css?url";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import type { Shape } from "../classes.ts";
import { useClass } from "../live/class-context.ts";
import { BoardSync } from "./board-sync.ts";
import { Surface, type Tool, tools } from "./surface.ts";

const colors = { black: "#1c2421", red: "#c62828", blue: "#1565c0", green: "#2e7d32" } as const;

/** Loads js-draw's style sheet, which is too large to be part of the one that all pages share. */
export function loadStyles(): Promise<unknown> {
  return new Promise((onload, onerror) => {
    document.head.append(
      Object.assign(document.createElement("link"), { rel: "stylesheet", href: stylesUrl, onload, onerror }),
    );
  });
}

export function BoardEditor({
  shapes,
  pager,
}: {
  readonly shapes: readonly Shape[];
  readonly pager: ReactNode;
}) {
  const { view, send } = useClass();
  const place = useRef<HTMLDivElement>(null);
  const [open, setOpen] = useState<{ readonly surface: Surface; readonly sync: BoardSync } | null>(null);
  const [tool, setTool] = useState<Tool>("pen");
  const [color, setColor] = useState<string>(colors.black);

  useEffect(() => {
    if (place.current === null) return;
    const surface = new Surface(place.current, () => sync.edited());
    const sync = new BoardSync(surface, (change) => send("draw", change));
    setOpen({ surface, sync });
    return () => surface.close();
  }, [send]);
  useEffect(() => open?.sync.received(shapes), [open, shapes]);
  useEffect(() => open?.surface.showPage(view.boardPage), [open, view.boardPage]);
  useEffect(() => open?.surface.chooseTool(tool, color), [open, tool, color]);

  return (
    <>
      <div className="class-canvas">
        <div ref={place} className="class-board" />
      </div>
      <div className="class-tools">
        <Segments
          label={text("live-classes.board.tool")}
          options={tools.map((value) => ({ value, label: text(`live-classes.board.${value}`) }))}
          value={tool}
          onChange={setTool}
        />
        <div className="class-colors">
          {(["black", "red", "blue", "green"] as const).map((name) => (
            <button
              key={name}
              type="button"
              aria-label={text(`live-classes.board.${name}`)}
              aria-pressed={color === colors[name]}
              style={{ background: colors[name] }}
              onClick={() => setColor(colors[name])}
            />
          ))}
        </div>
        <Button look="quiet" onPress={() => open?.surface.undo()}>
          {text("undo")}
        </Button>
        {pager}
      </div>
    </>
  );
}
