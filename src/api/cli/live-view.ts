/** Shows a streamed answer while it arrives. Ctrl+C closes the connection, which cancels the stream. */
import { once } from "node:events";
import type { JsonObject } from "#base/json.ts";
import { eventsOf } from "#shared/stream-events.ts";
import { problemOf } from "./client.ts";
import { failureOf } from "./failure.ts";
import { oneField } from "./one-field.ts";
import { inLine, render } from "./render.ts";
import { columnsOf, type Terminal } from "./terminal.ts";

interface ViewOptions {
  readonly json?: true;
  readonly quiet?: true;
  readonly field?: string;
}

/** Shows the chunks of a stream. */
export interface View {
  show(chunk: JsonObject): void;
  end?(): void;
}

const eraseLine = "\r\u001b[2K";

/** Shows each chunk of `response`. Returns the position at its end, or throws `CliFailure`. */
export async function showStream(terminal: Terminal, response: Response, view: View): Promise<string> {
  try {
    for await (const { event, data } of eventsOf<JsonObject>(response)) {
      if (event === "end") return data.position;
      if (event === "error") throw problemOf(data.status, data);
      view.show(data);
      if (terminal.stdout.writableNeedDrain) await once(terminal.stdout, "drain");
    }
  } finally {
    view.end?.();
  }
  throw failureOf("unavailable", {
    code: "interrupted",
    message: "The connection to the server was lost, so the answer is incomplete.",
    remedy: "Try again.",
  });
}

/** The view for people, or the one for programs that the options ask for. */
export function viewFor(terminal: Terminal, { json, quiet, field }: ViewOptions): View {
  const { stdout, stderr } = terminal;
  if (field !== undefined)
    return {
      show(chunk) {
        if (Object.hasOwn(chunk, field.split(".")[0] ?? "")) stdout.write(oneField(chunk, field));
      },
    };
  if (json === true) return { show: (chunk) => stdout.write(`${JSON.stringify(chunk)}\n`) };

  /** What is on the line with the cursor. */
  let line: "nothing" | "text" | "progress" = "nothing";
  const begin = (next: typeof line) => {
    if (line === "progress") stderr.write(eraseLine);
    if (line === "text" && next !== "text") stdout.write("\n");
    line = next;
  };
  return {
    show(chunk) {
      const { text, progress } = chunk;
      if (progress === undefined) {
        begin(text === undefined ? "nothing" : "text");
        stdout.write(text === undefined ? render(chunk, columnsOf(terminal)) : inLine("", text));
      } else if (stderr.isTTY === true && quiet !== true && line !== "text") {
        begin("progress");
        // Only one line can be erased.
        const words = inLine("", progress).replaceAll(/\s+/g, " ");
        stderr.write(words.slice(0, columnsOf({ stdout: stderr }) - 1));
      }
    },
    end: () => begin("nothing"),
  };
}
