/** No transport does costly work for someone who isn't allowed to ask for it. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect, type IncomingHttpHeaders } from "node:http2";
import { after, before, test } from "node:test";
import { gzipSync } from "node:zlib";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { buildContract } from "#api/grpc/contract.ts";
import { readFieldNumbers } from "#api/grpc/field-numbers.ts";
import { createGrpcTransport, type GrpcTransport } from "#api/grpc/transport.ts";
import { createHttpTransport, type HttpTransport } from "#api/http/server.ts";
import { sessionOperations } from "#app/session-operations.ts";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import { systemClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { anyone } from "#kernel/declare/policy.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { mostMistakes } from "../proofs/blocking/largest-input.ts";
import { buildMatrixSchool, type MatrixSchool } from "./matrix-school.ts";

let school: TestKernel;
let matrix: MatrixSchool;
let http: HttpTransport;
let grpc: GrpcTransport;
let url: string;

before(async () => {
  school = await openTestKernel({ slices, authenticator: createAuthenticator });
  matrix = await buildMatrixSchool(school);
  const common = { kernel: school.kernel, log: () => {}, clock: systemClock };
  const place = { host: "127.0.0.1", port: 0 };
  http = await createHttpTransport({
    ...common,
    random: seededRandom(1),
    webRoot: null,
    version: "test",
    sessions: sessionOperations,
    settings: { ...place, publicUrl: null, tls: null, trustedProxies: [] },
  });
  url = (await http.listen()).url;
  grpc = createGrpcTransport({ ...common, ...place });
  await grpc.start();
});
after(async () => {
  await Promise.all([http.close(), grpc.close()]);
  await school.close();
});

const tokenOf = (name: string) => present(matrix.people[name], name).token;
const inputOf = (name: string) => present(matrix.inputs[name], name)();

test("a large input full of mistakes isn't validated for people who may not call the operation", async () => {
  let checked = 0;
  for (const operation of school.kernel.registry.operations) {
    const small = inputOf(operation.name);
    const large = mostMistakes(operation, small);
    if (large === small || operation.policy === anyone) continue;
    for (const [name, token] of [
      ["nobody", null],
      ["outsider", tokenOf("outsider")],
    ] as const) {
      const actor = present(matrix.actors[name], name);
      const { value: decision } = await school.kernel.store.read(async (database) =>
        operation.policy.decide({ actor, input: operation.input.parse(small) as never, database, now: 0 }),
      );
      if (decision.allowed) continue;
      const result = await school.call(token, operation.name, large);
      assert("failure" in result);
      // A policy that needs the list itself stops at its first mistake.
      if (result.failure.kind === "invalid_input" && token !== null)
        assert(result.failure.problems.length <= 2, operation.name);
      else assert.equal(result.failure.kind, decision.kind, `${operation.name} as ${name}`);
      checked++;
    }
  }
  assert(checked > 40);
});

test("a command that is refused before its input is validated is still in the audit trail", async () => {
  const operation = present(school.kernel.registry.byName("question-bank.createItem"), "it's an operation");
  const input = mostMistakes(operation, inputOf(operation.name));
  await school.call(tokenOf("student"), operation.name, input);
  const { items } = await school.must<{ items: object[] }>(tokenOf("admin"), "system.listAuditEntries", {});
  assert.partialDeepStrictEqual(items[0], { operation: operation.name, outcome: "forbidden" });
});

test("HTTP doesn't parse a large body without a session", async () => {
  const status = async (path: string, headers = {}) => {
    const body = `{"not even JSON${" ".repeat(10_000)}`;
    const sent = { method: "POST", body, headers: { "content-type": "application/json", ...headers } };
    return (await fetch(url + path, sent)).status;
  };
  for (const path of [
    "/api/v1/question-bank/create-item",
    "/api/v1/question-bank/try-item",
    "/mcp",
    "/api/v1/live",
  ]) {
    assert.equal(await status(path), 401, path);
    assert.equal(await status(path, { authorization: "Bearer forged" }), 401, path);
    assert.equal(await status(path, { authorization: `Bearer ${tokenOf("teacher")}` }), 400, path);
  }
  assert.equal(await status("/nowhere"), 404);
});

test("gRPC doesn't parse a large message without a session, or one with too many values", async (t) => {
  const session = connect(`http://127.0.0.1:${grpc.address()?.port}`);
  t.after(() => session.close());
  const { linked } = buildContract(school.kernel.registry, readFieldNumbers());
  const { grpcService } = present(
    school.kernel.registry.byName("question-bank.createItem"),
    "it's an operation",
  );
  const service = present(linked.getService(`lyceum.v1.${grpcService}`), "it's a service");

  /** Sends a question with 100,000 empty gaps, and returns the code of the refusal. */
  async function refusal(name: string, { token = "", isCompressed = false }) {
    const content = service.methods.find((each) => each.name === name)?.input.field.content;
    const gaps = present(content?.message?.field.gaps, "a question has gaps");
    const writer = new BinaryWriter().tag(content?.number ?? 0, WireType.LengthDelimited).fork();
    for (let gap = 0; gap < 100_000; gap++) writer.tag(gaps.number, WireType.LengthDelimited).uint32(0);
    const plain = writer.join().finish();
    const message = isCompressed ? gzipSync(plain) : plain;
    const head = Buffer.from([Number(isCompressed), 0, 0, 0, 0]);
    head.writeUInt32BE(message.length, 1);
    const stream = session.request({
      ":method": "POST",
      ":path": `/${service.typeName}/${name}`,
      "content-type": "application/grpc",
      ...(isCompressed ? { "grpc-encoding": "gzip" } : {}),
      ...(token === "" ? {} : { authorization: `Bearer ${token}` }),
    });
    const metadata: IncomingHttpHeaders = {};
    for (const event of ["response", "trailers"]) stream.on(event, (part) => Object.assign(metadata, part));
    await once(stream.end(Buffer.concat([head, message])).resume(), "close");
    return metadata["lyceum-code"];
  }

  for (const name of ["CreateItem", "TryItem"])
    for (const isCompressed of [false, true]) {
      assert.equal(await refusal(name, { isCompressed }), "unauthenticated");
      assert.equal(await refusal(name, { isCompressed, token: tokenOf("outsider") }), "too_large");
    }
});
