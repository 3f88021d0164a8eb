/**
 * The peer: one process of the same game on Socket.IO with its Redis adapter, written for speed. Answers are counted in
 * Redis, which saves nothing. No one signs in, and nothing is checked.
 */
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createAdapter } from "@socket.io/redis-adapter";
import { Redis } from "ioredis";
import { Server } from "socket.io";

const { port, question } = JSON.parse(process.argv[2] ?? "") as {
  port: number;
  question: { text: string; options: string[] };
};
const room = "game";
const redis = new Redis(port, "127.0.0.1", { enableAutoPipelining: true });
const http = createServer();
const io = new Server(http, {
  transports: ["websocket"],
  perMessageDeflate: false,
  serveClient: false,
  adapter: createAdapter(redis.duplicate(), redis.duplicate()),
});
const options = question.options.map((text, at) => ({ id: `o${at}`, text }));
const shown = { type: "single_choice", text: question.text, options, unit: "", needsUnit: false };

/** The same fields as ours. */
function view(phase: string, number: number, more: object = {}) {
  const times = { startedAt: Date.now(), endsAt: null };
  const game = { title: "Quiz game", questionCount: 10, teamCount: 0, code: "1234567", hasHost: true };
  return { phase, number, ...game, ...times, question: null, reveal: null, top: [], teams: [], ...more };
}

async function ranking(last: number) {
  const flat = await redis.zrevrange("points", 0, last, "WITHSCORES");
  return Array.from({ length: flat.length / 2 }, (_, at) => ({
    name: flat[2 * at] ?? "",
    place: at + 1,
    points: Number(flat[2 * at + 1]),
  }));
}

/** Each process tells its own players their points and place. */
async function reveal(number: number): Promise<void> {
  const [ranked, counts] = await Promise.all([ranking(-1), redis.hgetall(`counts ${number}`)]);
  const byName = new Map(ranked.map((player) => [player.name, player]));
  const shared = view("reveal", number, {
    question: shown,
    reveal: { solution: { optionIds: ["o0"] }, counts },
  });
  for (const socket of io.of("/").sockets.values())
    socket.emit("update", { view: shared, me: { player: byName.get(socket.data.name) ?? null } });
}

io.on("reveal", reveal);
io.on("connection", (socket) => {
  void socket.join(room);
  socket.emit("update", { view: view("lobby", 0), me: { player: null } });
  socket.on("join", async ({ name }, acknowledge) => {
    await redis.zadd("points", "NX", 0, name);
    socket.data.name = name;
    acknowledge({ me: { player: { name, points: 0 } } });
  });
  socket.on("answer", async ({ number, optionIds: [optionId] }, acknowledge) => {
    const { name } = socket.data;
    const results = await redis
      .multi()
      .hset(`answers ${number}`, name, optionId)
      .hincrby(`counts ${number}`, optionId, 1)
      .zincrby("points", optionId === "o0" ? 1_000 : 0, name)
      .decr(`awaited ${number}`)
      .exec();
    acknowledge({});
    if (results?.at(-1)?.[1] !== 0) return;
    io.serverSideEmit("reveal", number);
    await reveal(number);
  });
  socket.on("next", async ({ phase, number }, acknowledge) => {
    if (phase !== "reveal") await redis.set(`awaited ${number + 1}`, await redis.zcard("points"));
    const next =
      phase === "reveal"
        ? view("leaderboard", number, { top: await ranking(9) })
        : view("question", number + 1, { question: shown });
    io.to(room).emit("update", { view: next });
    acknowledge({});
  });
});
http.listen(0, "127.0.0.1", () => process.send?.(`http://127.0.0.1:${(http.address() as AddressInfo).port}`));
process.on("disconnect", () => process.exit());
