/** Runs students' code in containers that someone else's engine isolates: Podman, Docker or Kubernetes. */
import { z } from "zod";

export const ProgrammingLanguage = z
  .enum(["python", "java", "c", "cpp", "javascript"])
  .meta({ id: "ProgrammingLanguage" });
export type ProgrammingLanguage = z.output<typeof ProgrammingLanguage>;

/** Each of these has a container image, which the admin can replace. */
export const ImageName = z.enum([...ProgrammingLanguage.options, "autograder"]);
export type ImageName = z.output<typeof ImageName>;

/** The limits that the container engine has to enforce. Time and output aren't listed, because the runner enforces those itself. */
export const SandboxLimit = z.enum(["memory", "processes", "disk", "network"]).meta({ id: "SandboxLimit" });
export type SandboxLimit = z.output<typeof SandboxLimit>;

export const RunnerStatus = z.object({
  /** Null if none works. `problem` then says why. */
  engine: z.enum(["podman", "docker", "kubernetes"]).nullable(),
  problem: z.string(),
  hasGvisor: z.boolean(),
  /** What this machine can't enforce. Nothing runs until an admin has accepted each. */
  unenforced: z.array(SandboxLimit),
});
export type RunnerStatus = z.output<typeof RunnerStatus>;

export const processesMax = 256;
export const diskMebibytes = 512;
/** The most that one command may print. It's stopped when it prints more. */
export const outputBytesMax = 64 * 1024;
export const resultsBytesMax = 8 * 1024 ** 2;

const bytes = z.custom<Uint8Array>((value) => value instanceof Uint8Array);

const common = {
  /** A tar archive from `packFiles`. */
  files: bytes,
  /** The limit of CPU time. */
  seconds: z.number().positive().max(2_400),
  mebibytes: z.int().min(64).max(6_144),
};

/** A request to run a program. It never has the expected outputs, so a student's code can't read them. `seconds` is for each input. */
export const ProgramOrder = z.object({
  ...common,
  language: ProgrammingLanguage,
  /** The file to start or, in Java, the class. */
  start: z.string(),
  /** The lists of arguments to try, until one compiles. If none does, the first one's errors count. */
  compilerArguments: z.array(z.array(z.string())),
  inputs: z.array(z.string()),
  /** For tests of a function: each input is a source file, which gets this path just before it's compiled and run. */
  inputPath: z.string().nullable(),
});
export type ProgramOrder = z.output<typeof ProgramOrder>;

/** `source` is the autograder as a tar archive, and `digest` its SHA-256. */
export const Autograder = z.object({ digest: z.string().regex(/^[0-9a-f]{64}$/), source: bytes });
export type Autograder = z.output<typeof Autograder>;

export const AutograderOrder = z.object({ ...common, autograder: Autograder, metadata: z.string() });
export type AutograderOrder = z.output<typeof AutograderOrder>;

/** How a command ended. With `exited`, its status says whether it succeeded. */
export const Execution = z.object({
  ending: z.enum(["exited", "time", "memory", "output", "disk"]),
  status: z.int(),
  stdout: z.string(),
  stderr: z.string(),
});
export type Execution = z.output<typeof Execution>;

/** There are no `executions` if it didn't compile. */
export const ProgramOutcome = z.object({ compilation: Execution.nullable(), executions: z.array(Execution) });
export type ProgramOutcome = z.output<typeof ProgramOutcome>;

export const Build = z.object({ isBuilt: z.boolean(), log: z.string() });
export type Build = z.output<typeof Build>;

/** `results` is the text of results.json, or null. There is no `execution` if the build failed. */
export const AutograderOutcome = z.object({
  build: Build,
  execution: Execution.nullable(),
  results: z.string().nullable(),
});
export type AutograderOutcome = z.output<typeof AutograderOutcome>;

/** Whatever the code does is an outcome. Everything throws `Unavailable` if the runner or its engine fails, and can then be repeated. */
export interface Runner {
  status(signal: AbortSignal): Promise<RunnerStatus>;
  /** Runs a program once for each input, in order, in one fresh container. Put hidden inputs last, so that it can't repeat them. */
  runProgram(order: ProgramOrder, signal: AbortSignal): Promise<ProgramOutcome>;
  /** Runs `setup.sh`, unless this runner has done that before. */
  build(autograder: Autograder, signal: AbortSignal): Promise<Build>;
  /** Builds if it has to, and runs `run_autograder` in a fresh container. */
  runAutograder(order: AutograderOrder, signal: AbortSignal): Promise<AutograderOutcome>;
}
