/**
 * A thread that watches standard input, which the parent keeps open. When the parent is gone, the thread ends this
 * process, even during a long query.
 */
import { Socket } from "node:net";
import { parentPort } from "node:worker_threads";

const line = new Socket({ fd: 0, readable: true, writable: false });
line.on("error", () => line.destroy());
line.on("close", () => process.kill(process.pid, "SIGKILL"));
line.resume();
parentPort?.postMessage("watching");
