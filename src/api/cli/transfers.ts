/** What uploads and downloads share: the connection and the progress bar. */
import { SingleBar } from "cli-progress";
import type { ClientParts, Session } from "./client.ts";
import { bytesText } from "./render.ts";
import type { Terminal } from "./terminal.ts";

export interface TransferParts extends ClientParts {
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
export function progressBar(parts: TransferParts, name: string, bytes: number): Progress {
  if (parts.quiet || parts.terminal.stderr.isTTY !== true) return { at() {}, stop() {} };
  const bar = new SingleBar({
    format: `${name.slice(0, 30)} {bar} {percentage}% of ${bytesText(bytes)}, {eta_formatted} left`,
    stream: parts.terminal.stderr as NodeJS.WriteStream,
    hideCursor: true,
  });
  bar.start(bytes, 0);
  return { at: (sent) => bar.update(sent), stop: () => bar.stop() };
}
