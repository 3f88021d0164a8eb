/** The thread that renders one file. Its progress is the number of finished slides. */
import { reportProgress, serveThread } from "#base/workers/thread.ts";
import { type RenderTask, render } from "./render.ts";

const functions = { render: (task: RenderTask) => render(task, reportProgress) };
export type RenderFunctions = typeof functions;

serveThread(functions);
