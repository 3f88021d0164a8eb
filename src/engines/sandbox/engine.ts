/** What the runner needs from Podman, Docker or Kubernetes. */
import type { CommandOptions } from "./command.ts";
import type { Execution, RunnerStatus } from "./port.ts";

export interface ContainerSpec {
  readonly image: string;
  /**
   * A `program` can only write to /tmp, and has no privileges. An `autograder` is root in its container, as in Gradescope.
   * Only `setup` has a network, and that only reaches public addresses and the admin's mirror.
   */
  readonly purpose: "program" | "autograder" | "setup";
  readonly mebibytes: number;
  /** Memory that the language reserves without using it. */
  readonly reservedMebibytes?: number;
  /** It ends after this long, even if the runner has died. */
  readonly seconds: number;
}

/** Without cgroups, each process has this limit instead, which also counts memory that is only reserved. */
export const processMebibytes = (spec: ContainerSpec) => spec.mebibytes + (spec.reservedMebibytes ?? 0);

/** Disposing of it removes it, with all its processes. */
export interface Container extends AsyncDisposable {
  /** Runs a script with `sh`. `args` are its $1 and so on. */
  run(script: string, options?: CommandOptions & { readonly args?: readonly string[] }): Promise<Execution>;
  /** Makes its files the image with this name. */
  saveAs(image: string): Promise<void>;
}

export interface ContainerEngine {
  readonly status: RunnerStatus;
  start(spec: ContainerSpec, signal: AbortSignal): Promise<Container>;
  hasImage(image: string): Promise<boolean>;
}
