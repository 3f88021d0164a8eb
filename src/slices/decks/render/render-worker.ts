/** The thread that renders one file. It sends the number of finished slides, and then the file. */
import { parentPort, workerData } from "node:worker_threads";
import { render } from "./render.ts";

parentPort?.postMessage(await render(workerData, (slidesDone) => parentPort?.postMessage(slidesDone)));
