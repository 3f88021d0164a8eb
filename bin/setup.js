// `lyceum` and the scripts in package.json load this first, with `--import`.
import { isMainThread } from "node:worker_threads";
import "./quick-imports.js";
import { keepCompiledCode } from "./compile-cache.js";
import { stopWithNpm } from "./stop-with-npm.js";

if (isMainThread) {
  keepCompiledCode();
  stopWithNpm();
  // Under `npm run dev`, Node would send a message for each import through the channels that our workers reply on.
  delete process.env.WATCH_REPORT_DEPENDENCIES;
  // Child processes inherit these flags. They only need the import hooks, and some may not start programs or write files.
  process.execArgv = [
    ...process.execArgv.filter((flag) => !/^--import=.*\/bin\/setup\.js$/.test(flag)),
    `--import=${import.meta.resolve("./quick-imports.js")}`,
  ];
}
