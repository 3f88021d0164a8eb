/** What uploads and downloads share: the connection and the progress bar. */
import { SingleBar } from "cli-progress";
import type { ClientDependencies, Session } from "./client.ts";
import { bytesText } from "./render.ts";
import type { Terminal } from "./terminal.ts";

export interface TransferDependencies extends ClientDependencies {
  readonly terminal: Terminal;
  readonly session: Session;
  /** The folder with the list of unfinished uploads. */
  readonly folder: string;
  readonly quiet: boolean;
}

export interface Progress {
  at(bytes: number): void;
  stop(): void;
}

/** A progress bar on standard error, only for people. */
export function progressBar(dependencies: TransferDependencies, name: string, bytes: number): Progress {
  if (bytes === 0 || dependencies.quiet || dependencies.terminal.stderr.isTTY !== true)
    return { at() {}, stop() {} };
  const bar = new SingleBar({
    format: `${name.slice(0, 30)} {bar} {percentage}% of ${bytesText(bytes)}, {eta_formatted} left`,
    stream: dependencies.terminal.stderr as NodeJS.WriteStream,
    hideCursor: true,
  });
  bar.start(bytes, 0);
  return { at: (sent) => bar.update(sent), stop: () => bar.stop() };
}
