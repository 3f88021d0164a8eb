/** `lyceum mcp`: MCP on standard input and output, for assistants that start their servers themselves. */
import { once } from "node:events";
import type { Registry } from "#kernel/run/registry.ts";
import type { ComposedCommand } from "../cli/composed-command.ts";
import type { Terminal } from "../cli/terminal.ts";

/** Calls the school like any other command, until the assistant closes standard input. */
export function mcpCommand(
  registry: Registry,
  version: string,
  { stdin, stdout }: Pick<Terminal, "stdin" | "stdout">,
): ComposedCommand {
  return {
    words: ["mcp"],
    summary: "Lets another assistant use your courses, as an MCP server.",
    options: [],
    async run(hands) {
      const { serveStdio, StdioServerTransport } = await import("@modelcontextprotocol/server/stdio");
      const { createToolServer } = await import("./tool-server.ts");
      const create = () =>
        createToolServer({
          registry,
          version,
          publicUrl: hands.server,
          courseIds: [],
          isAssistant: false,
          run: ({ name, kind }, input, signal) =>
            kind === "stream" ? hands.collect(name, input, signal) : hands.call(name, input),
        });
      const serving = serveStdio(create, { transport: new StdioServerTransport(stdin, stdout) });
      await once(stdin, "end");
      await serving.close();
      return 0;
    },
  };
}
