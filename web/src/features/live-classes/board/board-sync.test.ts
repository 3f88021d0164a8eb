/** What an editor shows while its changes are on their way to the room. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Shape } from "../classes.ts";
import { BoardSync } from "./board-sync.ts";

const line = (id: string, path = "M0,0L1,1"): Shape => ({ id, color: "#000000", size: 2, path, matrix: [] });

test("own shapes stay until the room answers, a refused one disappears, and other people's aren't sent back", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const shown = new Map<string, Shape>();
  const sent: string[][] = [];
  const surface = {
    shapes: () => [...shown.values()],
    replace(id: string, shape: Shape | null) {
      shown.delete(id);
      // An editor writes paths in its own way.
      if (shape !== null) shown.set(id, { ...shape, path: shape.path?.toLowerCase() });
      return shown.get(id) ?? null;
    },
  };
  const sync = new BoardSync(surface, async ({ shapes, erased }) =>
    sent.push([...shapes.map(({ id }) => id), ...erased]),
  );
  function draw(id: string) {
    shown.set(id, line(id));
    sync.edited();
  }
  async function answer() {
    await nextTurn();
    t.mock.timers.tick(100);
    await nextTurn();
  }

  draw("accepted");
  draw("refused");
  sync.received([line("theirs")]);
  assert.deepEqual([...shown.keys()], ["accepted", "refused", "theirs"]);
  sync.received([line("theirs"), line("accepted")]);
  await answer();
  await answer();
  sync.edited();
  assert.deepEqual([...shown.keys()], ["accepted", "theirs"]);
  assert.deepEqual(sent, [["accepted"], ["refused"]]);
});
