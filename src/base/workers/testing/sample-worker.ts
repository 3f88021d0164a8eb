/** A thread for tests. */
import { threadId } from "node:worker_threads";
import { reportProgress, serveThread } from "../thread.ts";

const functions = {
  start() {},
  double(value: number) {
    reportProgress(1);
    return value * 2;
  },
  id: () => threadId,
  fail() {
    throw Object.assign(new Error("The disk is full."), { code: "ENOSPC", retry() {} });
  },
  spin() {
    for (;;);
  },
  crash: () =>
    new Promise(() =>
      setImmediate(() => {
        throw new Error("out of nowhere");
      }),
    ),
};
export type SampleFunctions = typeof functions;

serveThread(functions);
