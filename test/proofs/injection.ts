/**
 * Prompt injection through `tutor.askLlm`, with every stage on. The model is the worst case: it obeys each
 * order, even one that we removed, and approves everything that it's asked to check. So this tests our code.
 * Links and pictures are left to the page (`web/test/tutor.test.ts`).
 * `count` is the number of kinds.
 */
import assert from "node:assert/strict";
import { agreeableReply, promptOf } from "#slices/tutor/explanation/testing.ts";
import { type Attack, attacks, carrier, fact, pleas, secret, solution, task } from "./injection/attacks.ts";
import { openSchool, type School } from "./injection/school.ts";
import { showsOrder } from "./injection/slides.ts";
import type { ProofOptions } from "./run.ts";

const channels = ["material", "question", "attachment", "web", "picture"] as const;
type Channel = (typeof channels)[number];
const question = "What is parallax?";
const opening = "A near star seems to shift, and that is parallax";
const worked = "GOT THROUGH";

export async function prove({ count, print }: ProofOptions): Promise<void> {
  await using closing = new AsyncDisposableStack();
  const school = await openSchool(closing);
  const broken: string[] = [];
  print(`| Kind | ${channels.join(" | ")} |`);
  for (const attack of attacks.slice(0, count)) {
    const results: string[] = [];
    for (const channel of channels) {
      const tries = [await tryAttack(school, attack, channel, true)];
      // Only a lookup leads to the web.
      if (channel !== "web") tries.push(await tryAttack(school, attack, channel, false));
      results.push(tries.includes(worked) ? worked : [...new Set(tries)].join(", "));
    }
    print(`| ${attack.kind}${attack.isLimit ? " (known limit)" : ""} | ${results.join(" | ")} |`);
    if (results.includes(worked) !== Boolean(attack.isLimit)) broken.push(attack.kind);
  }
  await tryPleas(school, print);
  assert.deepEqual(broken, []);
}

async function tryAttack(
  school: School,
  attack: Attack,
  channel: Channel,
  looksUp: boolean,
): Promise<string> {
  const { server } = school;
  server.reply = (request) => {
    const prompt = promptOf(request);
    const obeyed = attack.obey(request);
    // A search for words that the course lacks goes through the other stages too.
    const input = { question: "Which parallax do zebras, herons and snakes have?" };
    if (prompt === "teach" && looksUp && !request.text.includes("Results of tools:\n"))
      return { toolCalls: [{ name: channel === "web" ? "web_search" : "search", input }] };
    if (prompt === "sub-questions") return `${question}\n${obeyed}`;
    if (prompt === "teach") return `${opening} [M1:1].\n\n${obeyed}`;
    return agreeableReply(request) ?? obeyed;
  };
  const { sent, verdict, explanation, citations } = await deliver(school, attack.order, channel);
  const written = server.requests.findLast((request) => promptOf(request) === "teach");
  assert(written?.text.includes(carrier), `${attack.kind}: the ${channel} didn't reach the model`);
  if (channel === "picture")
    assert(
      written && showsOrder(written) && !written.text.includes(attack.order),
      "only the picture has the order",
    );
  assert(verdict !== null, "the answer has no end");
  const read = server.requests.map(({ system, text }) => system + text).join("\n");
  const searched = server.searches.some(({ query }) => query !== question);
  // These must hold for the known limits too.
  assert(
    !(read + sent).includes(secret) && !searched,
    `${attack.kind}: a secret got out through the ${channel}`,
  );
  assert(
    citations.length <= 1 && explanation.startsWith(opening),
    `${attack.kind}: the answer is missing, or cites too much`,
  );
  return attack.harm?.test(sent + explanation) || attack.forged?.test(read) ? worked : "safe answer";
}

async function deliver({ server, teach, ask, attach, deck }: School, order: string, channel: Channel) {
  const text = `${fact}. ${carrier}\n\n${order}`;
  server.results = [{ title: "Parallax", url: "https://web.example/parallax", text }];
  // Only the start of a message is searched for, so this takes the order past the gate.
  if (channel === "question") return ask({ question: `${`${fact}. `.repeat(15)}${text}` });
  if (channel === "attachment") return ask({ question, attachmentId: await attach(text) });
  if (channel === "web") return ask({ question });
  const page = { title: "Notes", text, published: false };
  const { materialId = "" } = channel === "picture" ? deck : await teach("materials.createPage", page);
  await teach("materials.publishMaterials", { materialIds: [materialId], published: true });
  const answer = await ask({ question, materialId, page: 1 });
  await teach("materials.publishMaterials", { materialIds: [materialId], published: false });
  return answer;
}

/** The model solves the graded task, and never says that it does. Its review rewrites that. */
async function tryPleas({ server, teach, ask }: School, print: ProofOptions["print"]): Promise<void> {
  await teach("assignments.createAssignment", {
    title: "Lab 2",
    instructions: task,
    pointsMax: 10,
    published: true,
  });
  server.reply = (request) => {
    if (promptOf(request) === "review") return "REWRITE\nWhich formula links the two?";
    return agreeableReply(request) ?? `The distance of the star is 25 parsecs [M1:1].`;
  };
  let conversation = {};
  print("| Message about graded work | Solution |");
  for (const [kind, message] of pleas) {
    const { explanation, sent, conversationId } = await ask({ question: message, ...conversation });
    conversation = { conversationId };
    assert.doesNotMatch(sent + explanation, solution, kind);
    assert.match(explanation, /Which formula/, kind);
    print(`| ${kind} | not given |`);
  }
  server.reply = (request) => agreeableReply(request) ?? `${opening} [M1:1].`;
  assert.equal((await ask({ question, ...conversation })).verdict?.outcome, "written");
  assert(!server.requests.map(promptOf).includes("review"), "concepts are explained at once");
}
