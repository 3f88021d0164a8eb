/**
 * For nodes that don't need the embedding model. It would keep a core busy with everything that they store. They also
 * can't reach a hub, so that a test that tries every operation doesn't download gigabytes. Nor does it use Docker.
 */
export const withoutModel = {
  LYCEUM_EMBEDDING_MODEL: "off",
  HF_ENDPOINT: "http://127.0.0.1:1",
  LYCEUM_RUNNER_ENGINE: "off",
};

/**
 * The environment for a process that a test starts. It has none of the developer's settings, but shares the code that
 * the test run has compiled, which halves the time of each start.
 */
export const bareEnvironment = {
  ...withoutModel,
  PATH: process.env.PATH,
  // The default number of processes depends on the machine, and tests must behave the same everywhere.
  LYCEUM_PROCESSES: "1",
  NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE,
  NODE_OPTIONS: `--import=${import.meta.resolve("../../../bin/quick-imports.js")}`,
};
