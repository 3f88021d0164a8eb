/** Signs in through the browser: an authorization code with PKCE, sent to a port on this computer (RFC 8252). */
import { spawn } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createInterface } from "node:readline";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { failureOf } from "./failure.ts";
import { type CommonOptions, openRun, type RunDependencies } from "./run.ts";
import { keepSession } from "./sessions.ts";
import type { Terminal } from "./terminal.ts";

const clientId = "lyceum-cli";
const waitMsMax = 10 * minuteMs;
const TokenResponse = z.union([
  z.object({ access_token: z.string() }),
  z.object({ error_description: z.string() }),
]);

/** Signs in through the browser, and saves the session as the password sign-in (`operation`) does. Returns the exit status. */
export async function signInByBrowser(
  dependencies: RunDependencies,
  operation: RegisteredOperation,
  options: CommonOptions,
): Promise<number> {
  const { terminal } = dependencies;
  const run = await openRun(dependencies, options, operation.name);
  const codeVerifier = randomBytes(32).toString("base64url");
  const challenge = createHash("sha256").update(codeVerifier).digest("base64url");
  const { code, redirectUri } = await askForCode(terminal, run.server, challenge);
  const form = { client_id: clientId, code, code_verifier: codeVerifier, redirect_uri: redirectUri };
  const response = await dependencies
    .fetch(`${run.server}/oauth/token`, {
      method: "POST",
      headers: { "user-agent": dependencies.agent },
      body: new URLSearchParams({ grant_type: "authorization_code", ...form }),
    })
    .catch(() => null);
  const answer = TokenResponse.safeParse(await response?.json().catch(() => null)).data;
  if (answer === undefined) throw notSignedIn(`${run.server} didn't answer. Try again.`);
  if ("error_description" in answer) throw notSignedIn(answer.error_description);
  await keepSession(dependencies, run, operation, {
    output: { token: answer.access_token },
    position: null,
    nodes: null,
  });
  terminal.stdout.write(options.json === true ? "{}\n" : `Signed in to ${run.server}.\n`);
  return 0;
}

async function askForCode(terminal: Terminal, server: string, codeChallenge: string) {
  const state = randomBytes(16).toString("base64url");
  const returned = Promise.withResolvers<URLSearchParams>();
  /** Any page can call this port, so only the right `state` counts. */
  function accept(address: string): boolean {
    const query = URL.parse(address.trim(), "http://127.0.0.1")?.searchParams;
    if (query?.get("state") !== state) return false;
    returned.resolve(query);
    return true;
  }
  const listener = createServer((request, response) => {
    const isOurs = accept(request.url ?? "");
    response.writeHead(isOurs ? 200 : 400, {
      "content-type": "text/plain; charset=utf-8",
      connection: "close",
    });
    response.end(
      isOurs ? "You can close this tab and return to the terminal." : "This sign-in is no longer open.",
    );
  });
  await once(listener.listen(0, "127.0.0.1"), "listening");
  const redirectUri = `http://127.0.0.1:${(listener.address() as AddressInfo).port}/callback`;
  const url = `${server}/oauth/authorize?${new URLSearchParams({
    response_type: "code",
    client_id: clientId,
    redirect_uri: redirectUri,
    state,
    code_challenge: codeChallenge,
    code_challenge_method: "S256",
  })}`;
  terminal.stderr.write(
    `Sign in here:\n\n  ${url}\n\nIf your browser is on another computer, it ends on a page that can't load. Paste that page's address here.\n`,
  );
  if (terminal.stdin.isTTY === true) openBrowser(url);
  const pasted = createInterface({ input: terminal.stdin }).on("line", accept);
  terminal
    .timeLimit(waitMsMax)
    .addEventListener("abort", () => returned.reject(notSignedIn("This took too long. Try again.")));
  try {
    const code = (await returned.promise).get("code");
    if (code === null) throw notSignedIn("The sign-in was canceled.");
    return { code, redirectUri };
  } finally {
    pasted.close();
    listener.close();
    // Browsers open spare connections, which would keep the command from ending.
    setImmediate(() => listener.closeAllConnections());
  }
}

/** If this fails, people open the printed address themselves. */
function openBrowser(url: string): void {
  const openers: Partial<Record<NodeJS.Platform, string[]>> = {
    darwin: ["open"],
    win32: ["rundll32", "url.dll,FileProtocolHandler"],
  };
  const [program = "xdg-open", ...words] = openers[process.platform] ?? [];
  spawn(program, [...words, url], { stdio: "ignore", detached: true })
    .on("error", () => undefined)
    .unref();
}

function notSignedIn(message: string) {
  return failureOf("unauthenticated", { code: "not_signed_in", message, problems: [] });
}
