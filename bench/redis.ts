/** A Redis server on the loopback, for the peers that need one (Debian: redis-server). */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { freePorts } from "#base/free-ports.ts";

export const redisMissing =
  "redis-server isn't installed. Get it with apt-get install redis-server, brew install redis, or from conda-forge.";

export function hasRedis(): boolean {
  return spawnSync("redis-server", ["--version"]).status === 0;
}

/** Starts one that saves nothing, unless `settings` say so. */
export async function startRedis(settings: Readonly<Record<string, string>>) {
  const [port = 0] = await freePorts(1);
  const flags = Object.entries({ bind: "127.0.0.1", port, save: "", ...settings });
  const redis = spawn(
    "redis-server",
    flags.flatMap(([key, value]) => [`--${key}`, `${value}`]),
  );
  const ended = once(redis, "exit");
  await new Promise<void>((resolve, reject) => {
    redis.stdout.on("data", (text) => String(text).includes("Ready to accept") && resolve());
    ended.then(() => reject(new Error("redis-server didn't start")), reject);
  });
  return {
    port,
    pid: redis.pid ?? 0,
    async stop() {
      redis.kill();
      await ended;
    },
  };
}
