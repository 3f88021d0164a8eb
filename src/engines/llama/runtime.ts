/** llama.cpp inside a process that `start-process.ts` has started. Only such a process may import this. */
import { writeFile } from "node:fs";
import { getLlama, type Llama, LlamaLogLevel } from "node-llama-cpp";
import { gpuOf } from "./build.ts";

// Exits when the parent is gone. The model works in other threads, so this handler runs even if the model hangs.
process.on("disconnect", () => process.kill(process.pid, "SIGKILL"));
// If memory runs out, Linux then ends this process and not the school. Other systems don't have the file.
writeFile("/proc/self/oom_score_adj", "1000", { flag: "r+" }, () => {});
// Ctrl+C reaches the whole group. The parent ends this process when it has answered its last requests.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => {});

/** The library ignores a container's limit, and too many threads make it a hundred times slower. */
export function loadRuntime(threads: number): Promise<Llama> {
  return getLlama({
    gpu: gpuOf(process),
    build: "never",
    logLevel: LlamaLogLevel.error,
    maxThreads: threads,
  });
}
