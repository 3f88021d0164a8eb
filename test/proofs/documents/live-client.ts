/** A program written from live.md, which sends the page's example both ways: `live-client.ts SCHOOL TOKEN`. */
import assert from "node:assert/strict";
import { on, once } from "node:events";
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { WebSocket } from "ws";
import { present } from "#base/assert.ts";
import { blockOf } from "./page.ts";

const [school, token] = process.argv.slice(2);
const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };

async function post(path: string, input: object): Promise<Response> {
  const response = await fetch(`${school}/api/v1/${path}`, {
    method: "POST",
    headers,
    body: JSON.stringify(input),
  });
  if (!response.ok) assert.fail(`${path}: ${await response.text()}`);
  return response;
}

async function* byWebSocket(request: object): AsyncGenerator<string> {
  const socket = new WebSocket(`${school}/api/v1/live`, { headers });
  await once(socket, "open");
  socket.send(JSON.stringify(request));
  for await (const [data] of on(socket, "message", { close: ["close"] })) yield String(data);
}

async function* byEvents(request: object): AsyncGenerator<string> {
  const { body } = await post("live", request);
  for await (const line of createInterface(Readable.from(present(body, "a body"))))
    if (line.startsWith("data:")) yield line.slice("data:".length);
}

const created = await post("courses/create-course", {
  code: "MAP-1",
  term: "Autumn",
  title: "Maps",
  published: true,
});
const { courseId } = (await created.json()) as { courseId: string };
const example = {
  ...JSON.parse(blockOf("docs/reference/live.md", "json").replace("COURSE_ID", courseId)),
  // As the page says. Without it, a node that is a moment behind doesn't know the course.
  position: present(created.headers.get("lyceum-position"), "a position"),
};

for (const connect of [byWebSocket, byEvents]) {
  // The example's digest is not that of the answer, so its watch counts as changed.
  const awaited = new Set(["changed", "listening", "message"]);
  for await (const text of connect(example)) {
    console.log(connect.name, text);
    const { type } = JSON.parse(text) as { type: string };
    if (awaited.delete(type) && type === "listening")
      await post("courses/post-announcement", { courseId, title: "Welcome", body: "Bring a ruler." });
    if (awaited.size === 0) break;
  }
  assert.deepEqual([...awaited], []);
}
process.exit();
