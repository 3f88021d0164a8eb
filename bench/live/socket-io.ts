/** The peer: one Socket.IO process with the Redis adapter, set up for speed. A POST sends its body to everyone. */
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { createAdapter } from "@socket.io/redis-adapter";
import { Redis } from "ioredis";
import { Server } from "socket.io";

const room = "course";
const redis = new Redis(Number(process.argv[2]), "127.0.0.1");
const http = createServer(async (request, response) => {
  io.to(room).emit("m", await json(request));
  response.end();
});
const io = new Server(http, {
  transports: ["websocket"],
  perMessageDeflate: false,
  serveClient: false,
  adapter: createAdapter(redis, redis.duplicate()),
});
io.on("connection", (socket) => void socket.join(room));
http.listen(0, "127.0.0.1", () => process.send?.(`http://127.0.0.1:${(http.address() as AddressInfo).port}`));
process.on("disconnect", () => process.exit());
