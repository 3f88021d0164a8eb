/**
 * The environment for a process that a test starts. It has none of the developer's settings, but shares the code that
 * the test run has compiled, which halves the time of each start.
 */
export const bareEnvironment = {
  PATH: process.env.PATH,
  // The same on every machine.
  LYCEUM_PROCESSES: "1",
  NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE,
  NODE_OPTIONS: `--import=${import.meta.resolve("../../../bin/quick-imports.js")}`,
};
