/** The command line from outside: words in, text and an exit status out, with a real server. */
import assert from "node:assert/strict";
import { chmod, glob, mkdtemp, readFile, rm, stat, utimes, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable, Writable } from "node:stream";
import { after, before, describe, test } from "node:test";
import { openTestTransport, type TestTransport } from "#api/http/test-transport.ts";
import type { ComposedCommand } from "./composed-command.ts";
import { type CliDependencies, runCli } from "./program.ts";

let transport: TestTransport;
let home: string;

before(async () => {
  transport = await openTestTransport();
  home = await mkdtemp(join(tmpdir(), "lyceum-cli-"));
});

after(async () => {
  await transport.close();
  await rm(home, { recursive: true, force: true });
});

interface Outcome {
  readonly status: number;
  readonly out: string;
  readonly err: string;
}

interface Around {
  readonly stdin?: string;
  readonly environment?: Record<string, string | undefined>;
  readonly fetch?: typeof fetch;
  readonly timeLimit?: AbortSignal;
  readonly otherNodes?: readonly string[];
}

class Sink extends Writable {
  text = "";

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.text += chunk.toString();
    done();
  }
}

/** A command with two calls that asks for confirmation. */
const makeTwo: ComposedCommand = {
  words: ["notes", "make-two"],
  summary: "Makes two notes.",
  takes: { name: "title", about: "what both begin with" },
  options: [{ flags: "--weight <number>", about: "how much they weigh" }],
  asks: true,
  async run(hands, { operand, options }) {
    await hands.confirm(`Make two notes "${operand}"?`);
    const weight = Number(options.weight ?? 1);
    for (const part of ["one", "two"])
      await hands.call("notes.makeNote", { title: `${operand} ${part}`, weight });
    hands.say("Both are made.\n");
    hands.show({ made: 2, weight });
    return 3;
  },
};

async function lyceum(words: readonly string[], around: Around = {}): Promise<Outcome> {
  const [stdout, stderr] = [new Sink(), new Sink()];
  const dependencies: CliDependencies = {
    registry: transport.kernel.kernel.registry,
    version: "0.0.0-test",
    nodeCommands: [
      { name: "serve", summary: "Starts a server." },
      { name: "notes pin", summary: "Pins the notes to this machine." },
    ],
    composedCommands: [makeTwo],
    agent: "lyceum-cli/test",
    fetch: around.fetch ?? fetch,
    sessions: { opens: ["notes.signIn"], anonymous: ["notes.signIn"], ends: ["notes.signOut"] },
    nodes: {
      // Any read without a session works, because the test makes up its result.
      operation: transport.kernel.kernel.registry.byName("notes.echo") ?? null,
      addressesIn: () => around.otherNodes ?? [],
    },
    terminal: {
      stdin: Readable.from(around.stdin === undefined ? [] : [Buffer.from(around.stdin)]),
      stdout,
      stderr,
      environment: { HOME: home, LYCEUM_URL: transport.url, ...around.environment },
      wait: async () => {},
      timeLimit: () => around.timeLimit ?? new AbortController().signal,
      now: () => 0,
    },
  };
  const status = await runCli(dependencies, words);
  return { status, out: stdout.text, err: stderr.text };
}

async function ok(words: readonly string[], around: Around = {}): Promise<string> {
  const { status, out, err } = await lyceum(words, around);
  assert.equal(status, 0, err);
  return out;
}

describe("sessions", () => {
  test("an ended session doesn't keep anyone from signing in again", async () => {
    const own = { environment: { LYCEUM_TOKEN: "ended" } };
    const refused = await lyceum(["notes", "make-note", "--title", "x"], own);
    assert.equal(refused.status, 77);
    await ok(["notes", "sign-in", "--name", "ada"], own);
  });

  test("signing in keeps the token for this server in a file that only its owner can read", async () => {
    const out = await ok(["notes", "sign-in", "--name", "ada"]);
    assert.doesNotMatch(out, /token/i);
    const file = join(home, ".config", "lyceum", "servers.json");
    assert.equal((await stat(file)).mode & 0o777, 0o600);
    const kept = JSON.parse(await readFile(file, "utf8")) as {
      profiles: { default: { token: string; server: string } };
    };
    assert.equal(kept.profiles.default.server, transport.url);
    assert.ok(kept.profiles.default.token.length > 20);
    await chmod(file, 0o644);
    await ok(["notes", "make-note", "--title", "first"]);
    assert.equal((await stat(file)).mode & 0o777, 0o600);
  });

  test("a token is never sent to another server than the one that gave it", async () => {
    const seen: (string | undefined)[] = [];
    const other = createServer((request, response) => {
      seen.push(request.headers.authorization);
      response
        .writeHead(401, { "content-type": "application/json" })
        .end('{"code":"unauthenticated","detail":"Sign in first."}');
    });
    await new Promise<void>((resolve) => other.listen(0, "127.0.0.1", resolve));
    const { port } = other.address() as AddressInfo;
    const { status, err } = await lyceum(["notes", "list-notes", "--server", `http://127.0.0.1:${port}`]);
    other.close();
    assert.deepEqual(seen, [undefined]);
    assert.equal(status, 77);
    assert.match(err, /lyceum sign-in/);
  });

  test("nodes that joined after signing in are learnt from the next answer", async () => {
    const later = "http://127.0.0.1:9";
    const grown: typeof fetch = async (target, init) => {
      const response = await fetch(target, init);
      const headers = new Headers(response.headers);
      headers.set("lyceum-nodes", `${transport.url}, ${later}`);
      return new Response(response.body, { status: response.status, headers });
    };
    const own = { environment: { XDG_CONFIG_HOME: join(home, "grown") } };
    await ok(["notes", "sign-in", "--name", "ada"], own);
    await ok(["notes", "list-notes"], { ...own, fetch: grown });
    const file = await readFile(join(home, "grown", "lyceum", "servers.json"), "utf8");
    assert.deepEqual(JSON.parse(file).profiles.default.others, [later]);
  });

  test("profiles name several servers; signing out forgets the token", async () => {
    await ok(["use", "away", "--server", "https://school.example"]);
    assert.match(await ok(["use"]), /\* away {2}https:\/\/school\.example/);
    await ok(["use", "default"]);
    const inShell = { environment: { LYCEUM_PROFILE: "away" } };
    assert.match(await ok(["use"], inShell), /\* away/, "the profile that commands in this shell use");
    assert.match(await ok(["use", "default"], inShell), /LYCEUM_PROFILE=away takes priority/);
    await ok(["notes", "sign-in", "--name", "eve", "--profile", "eve"]);
    await ok(["notes", "sign-out", "--profile", "eve"]);
    const { status } = await lyceum(["notes", "list-notes", "--profile", "eve"]);
    assert.equal(status, 77);
    await ok(["use", "default"]);
  });
});

test("a profile that nobody has made is a slip, except where one signs in or names a server", async () => {
  const nowhere = { environment: { LYCEUM_URL: undefined, LYCEUM_PROFILE: "yuki" } };
  const { status, err } = await lyceum(["notes", "list-notes"], nowhere);
  assert.equal(status, 64);
  assert.match(err, /no profile named "yuki"[\s\S]*lyceum sign-in --profile yuki --server/);
  const named = await lyceum(["notes", "list-notes", "--server", transport.url], nowhere);
  assert.equal(named.status, 77, "it is not signed in there");
  await ok(["notes", "sign-in", "--name", "yuki", "--server", transport.url], nowhere);
  await ok(["notes", "list-notes"], nowhere);
  await ok(["use", "default"]);
});

describe("commands", () => {
  test("answers are cards and tables for people, and JSON for programs", async () => {
    const made = JSON.parse(await ok(["notes", "make-note", "--title", "second", "--json"])) as {
      id: string;
    };
    assert.match(await ok(["notes", "list-notes"]), new RegExp(`ID +TITLE\\n(?:.|\\n)*${made.id} {2}second`));
    const card = await ok(["notes", "make-note", "--title", "steer\u001b[2Jing"]);
    assert.match(card, /title {2}steer�\[2Jing/);
  });

  test("a file may come from standard input, with the name that is said", async () => {
    const attach = ["notes", "attach-file", "--title", "piped", "--file", "-"];
    const unnamed = await lyceum(attach, { stdin: "Notes.\n" });
    assert.equal(unnamed.status, 64);
    assert.match(unnamed.err, /--file-name/);
    const made = await ok([...attach, "--file-name", "piped.txt", "--json"], { stdin: "Notes.\n" });
    const { file } = JSON.parse(made) as { file: { fileName: string; bytes: number } };
    assert.deepEqual([file.fileName, file.bytes], ["piped.txt", 7]);
  });

  test("every kind of flag arrives as the field that it stands for", async () => {
    const words = [
      "--count",
      "3",
      "--no-yes",
      "--tags",
      "a b",
      "c",
      "--numbers",
      "1",
      "2",
      "--where",
      '{"x":1}',
      "--clear-share",
    ];
    const { json } = JSON.parse(await ok(["notes", "echo", "--json", ...words])) as { json: string };
    assert.deepEqual(JSON.parse(json), {
      count: 3,
      yes: false,
      tags: ["a b", "c"],
      numbers: [1, 2],
      where: { x: 1 },
      share: null,
    });
    const mixed = await ok(["notes", "echo", "--json", "--input", "-", "--count", "4"], {
      stdin: '{"count":3,"text":"t"}',
    });
    assert.deepEqual(JSON.parse((JSON.parse(mixed) as { json: string }).json), {
      count: 4,
      text: "t",
      numbers: [],
    });
  });

  test("what does not fit is named by its flag, before anything is sent", async () => {
    const missing = await lyceum(["notes", "make-note", "--weight", "99"]);
    assert.equal(missing.status, 65);
    assert.match(missing.err, /--title: Required/);
    assert.match(missing.err, /--weight: Must be at most 9/);
    const choice = await lyceum(["notes", "make-note", "--title", "x", "--kind", "medium"]);
    assert.match(choice.err, /--kind .*"medium".* short, long/);
    const shape = await lyceum(["notes", "echo", "--where", "somewhere"]);
    assert.match(shape.err, /--where .*"somewhere".* \{"x"/);
    assert.equal(choice.status, 64);
    assert.equal((await lyceum(["notes", "make-nothing"])).status, 64);
    const json = await lyceum(["notes", "make-note", "--json"]);
    assert.equal((JSON.parse(json.out) as { error: { code: string } }).error.code, "invalid_input");
  });

  test("a file that is refused is refused as any other call: with its code, and its exit status", async () => {
    const path = join(home, "notes.txt");
    await writeFile(path, "words");
    const words = ["notes", "attach-file", "--title", "n", "--file", path];
    const { status, out } = await lyceum([...words, "--json", "--profile", "stranger"]);
    assert.equal((JSON.parse(out) as { error: { code: string } }).error.code, "unauthenticated");
    assert.equal(status, 77);
  });

  test("a refusal of the server has the exit status of the one table", async () => {
    await ok(["notes", "make-note", "--title", "twice"]);
    const { status, err } = await lyceum(["notes", "make-note", "--title", "twice"]);
    assert.equal(status, 73);
    assert.match(err, /There is already a note with this title/);
  });

  test("a command whose answer was lost is sent again with the same key, and done once", async () => {
    let calls = 0;
    const keys: (string | null)[] = [];
    const lossy: typeof fetch = async (url, init) => {
      keys.push(new Headers(init?.headers).get("idempotency-key"));
      const response = await fetch(url, init);
      if (++calls === 1)
        throw new TypeError("fetch failed", { cause: new Error("the connection was reset") });
      return response;
    };
    await ok(["notes", "make-note", "--title", "lost answer"], { fetch: lossy });
    assert.equal(keys.length, 2);
    assert.equal(keys[0], keys[1]);
    const down = await lyceum(["notes", "list-notes", "--server", "http://127.0.0.1:1"]);
    assert.equal(down.status, 75);
    assert.match(down.err, /Can't reach the server[\s\S]*lyceum start/);
  });

  test("running a command again after all its answers were lost doesn't do it twice", async () => {
    const path = join(home, "once.txt");
    await writeFile(path, "words");
    const deaf: typeof fetch = async (url, init) => {
      await (await fetch(url, init)).text();
      throw new TypeError("fetch failed");
    };
    const attach = ["notes", "attach-file", "--title", "once", "--file", path, "--json"];
    const lost = await lyceum(attach, { fetch: deaf });
    assert.equal(lost.status, 75);
    const key = /--idempotency-key ([\w-]+)/.exec(lost.out)?.[1] ?? assert.fail("the key is shown");
    // The session may have ended in between.
    assert.equal((await lyceum(attach, { environment: { LYCEUM_TOKEN: "ended" } })).status, 77);
    const again = await lyceum(attach);
    assert.match(again.err, /had already done this/);
    assert.equal(again.out, await ok([...attach, "--idempotency-key", key]));

    await lyceum(attach, { fetch: deaf });
    for await (const saved of glob(join(home, ".config/**/unanswered/*"))) await utimes(saved, 0, 0);
    assert.doesNotMatch((await lyceum(attach)).err, /had already done this/, "an old key has expired");

    const two = ["notes", "make-two", "retried", "--yes"];
    const statuses = [await lyceum(two, { fetch: deaf }), await lyceum(two), await lyceum(two)];
    // Once it has had its answer, the same command is a new one, and its titles are taken.
    assert.deepEqual(
      statuses.map(({ status }) => status),
      [75, 3, 73],
    );
  });

  test("a node that doesn't have the upload neither uses up the key nor calls it reused", async () => {
    const attach = ["notes", "attach-file", "--title", "moved", "--idempotency-key", "moved", "--json"];
    const answers = new Set<string>();
    for (const _time of ["before it's done", "afterwards"]) {
      assert.match((await lyceum([...attach, "--upload-id", crypto.randomUUID()])).out, /upload_missing/);
      answers.add(await ok([...attach, "--file", "-", "--file-name", "a.txt"], { stdin: "words" }));
    }
    assert.equal(answers.size, 1);
  });

  test("a node that is gone is a pause: another one is asked, with the same key", async () => {
    // The same transport at two addresses. The first one is cut off.
    const away = { environment: { XDG_CONFIG_HOME: join(home, "away") } };
    const sister = transport.url.replace("127.0.0.1", "localhost");
    const strangers = ["https://school.example", "http://school.example", "nonsense"];
    await ok(["notes", "sign-in", "--name", "ada"], { ...away, otherNodes: [...strangers, sister] });
    const asked: string[] = [];
    const cut: typeof fetch = async (url, init) => {
      asked.push(`${new URL(String(url)).origin} ${new Headers(init?.headers).get("idempotency-key")}`);
      if (String(url).startsWith(transport.url)) throw new TypeError("fetch failed");
      return fetch(url, init);
    };
    const words = ["notes", "make-note", "--title", "from elsewhere", "--idempotency-key", "k"];
    await ok(words, { ...away, fetch: cut, otherNodes: [sister] });
    assert.deepEqual(asked.slice(0, 2), [`${transport.url} k`, `${sister} k`]);
    await ok(words, { ...away });
  });

  test("a node that says nothing is given up where there is another", async () => {
    const away = { environment: { XDG_CONFIG_HOME: join(home, "away") } };
    const limit = new AbortController();
    const halted: typeof fetch = (url, init) => {
      if (!String(url).startsWith(transport.url)) return fetch(url, init);
      const { promise, reject } = Promise.withResolvers<Response>();
      init?.signal?.addEventListener("abort", () => reject(init.signal?.reason));
      limit.abort(new DOMException("the time is up", "TimeoutError"));
      return promise;
    };
    await ok(["notes", "list-notes"], { ...away, fetch: halted, timeLimit: limit.signal });
  });

  test("a composed command asks first, calls, shows, and has an exit status of its own", async () => {
    const words = ["notes", "make-two", "pair", "--weight", "4"];
    const asked = await lyceum(words);
    assert.equal(asked.status, 64);
    assert.match(asked.err, /Make two notes "pair"\?[\s\S]*--yes/);
    const done = await lyceum([...words, "--yes"]);
    assert.deepEqual([done.status, done.out, done.err], [3, "made    2\nweight  4\n", "Both are made.\n"]);
    const json = await lyceum(["notes", "make-two", "json", "--yes", "--json"]);
    assert.deepEqual([JSON.parse(json.out), json.err], [{ made: 2, weight: 1 }, ""]);
    assert.equal((await lyceum([...words, "--yes"])).status, 73);
  });

  test("the help shows what is required, the choices, and examples that can be typed", async () => {
    const help = await ok(["notes", "make-note", "--help"]);
    assert.match(help, /--kind <short\|long>/);
    assert.match(help, /lyceum notes make-note --title 'Bread & <milk>'/);
    assert.match(await ok(["--help"]), /Commands to run on the server itself:\n {2}serve/);
  });

  test("completion scripts know every command and flag", async () => {
    assert.match(await ok(["notes", "--help"]), /Commands to run on the server itself:\n {2}notes pin/);
    for (const shell of ["bash", "zsh", "fish"]) {
      const script = await ok(["completion", shell]);
      for (const word of ["make-note", "serve", "title", "pin"])
        assert.ok(script.includes(word), `${shell} lacks ${word}`);
    }
  });

  test("a damaged list of servers is refused with what to do", async () => {
    const other = await mkdtemp(join(tmpdir(), "lyceum-cli-"));
    await ok(["use", "x", "--server", transport.url], { environment: { XDG_CONFIG_HOME: other } });
    await writeFile(join(other, "lyceum", "servers.json"), "{");
    const { status, err } = await lyceum(["use"], { environment: { XDG_CONFIG_HOME: other } });
    await rm(other, { recursive: true });
    assert.equal(status, 74);
    assert.match(err, /rm .*servers\.json/);
  });
});
