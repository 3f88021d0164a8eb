/** The player that `docs/reference/live.md` prints plays a whole game, while its node is killed and started again. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { present } from "#base/assert.ts";
import { Crowd } from "../../bench/game/crowd.ts";
import { withGameSchool } from "../../bench/game/school.ts";
import { blockOf } from "./documents/page.ts";
import type { ProofOptions } from "./run.ts";

/** `games.ts` has the sample. */
export const hasSample = false;

export async function prove({ print }: ProofOptions): Promise<void> {
  await withGameSchool(
    { layout: "single", questions: 2 },
    async ({ games: [game], nodes, urls, report, restart }) => {
      const node = present(nodes[0], "a node");
      const file = `${node.folder.path}-player.mjs`;
      await writeFile(file, blockOf("docs/reference/live.md", "js"));
      const playing = promisify(execFile)(process.execPath, [file, node.url, game.code, "Robot"], {
        timeout: 120_000,
      });
      const host = new Crowd();
      try {
        await host.join({ seats: [{ protocol: "lyceum", urls, ...game }], answerMsMax: null, joiningMax: 1 });
        while ((await report(game)).players.length === 0 && playing.child.exitCode === null) await sleep(200);
        for (const [number, phase] of [
          [1, "reveal"],
          [1, "leaderboard"],
          [2, "reveal"],
          [2, "podium"],
        ] as const) {
          await host.next();
          await host.arrivals(number, phase);
          if (phase !== "leaderboard") continue;
          process.kill(node.pid, "SIGKILL");
          await restart(node);
        }
        const { stdout } = await playing;
        const { points, outcomes } = present((await report(game)).players[0], "the player");
        assert.deepEqual(
          [stdout.trim(), outcomes.includes("unanswered")],
          [`Place 1, with ${points} points`, false],
        );
        print(stdout.trim());
      } finally {
        playing.child.kill();
        await host.close();
      }
    },
  );
}
