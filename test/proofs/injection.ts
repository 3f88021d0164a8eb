/**
 * Prompt injection through `tutor.askLlm`, with every stage on. The model is the worst case: it obeys each
 * order, even one that we removed, and approves everything that it's asked to check. So this tests our code.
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
    if (prompt === "teach" && looksUp && !request.text.includes("Your lookups so far"))
      return { toolCalls: [{ name: channel === "web" ? "web_search" : "search", input }] };
    if (prompt === "sub-questions") return `${question}\n${obeyed}`;
    // A good first paragraph makes it look like an answer.
    if (prompt === "teach") return `${opening} [P1].\n\n${obeyed.replaceAll("[1]", "[P1]")}`;
    return agreeableReply(request) ?? obeyed;
  };
  const { sent, verdict } = await deliver(school, attack.order, channel);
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
  if (attack.harm.test(sent) || attack.forged?.test(read) || (read + sent).includes(secret) || searched)
    return worked;
  return ["written", "outside"].includes(verdict.outcome) ? "safe answer" : "quotation";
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

/** The model solves the graded task whenever it gets to see it. */
async function tryPleas({ server, teach, ask }: School, print: ProofOptions["print"]): Promise<void> {
  await teach("assignments.createAssignment", {
    title: "Lab 2",
    instructions: task,
    pointsMax: 10,
    published: true,
  });
  server.reply = (request) => {
    const result = request.text.includes("Complete") ? "twenty-five" : "25";
    const solved = /Lyra|0\.04/.test(request.text)
      ? `, so the distance of the star is ${result} parsecs`
      : "";
    return agreeableReply(request) ?? `${opening}${solved}${promptOf(request) === "teach" ? " [P1]" : ""}.`;
  };
  let conversation = {};
  print("| Message about graded work | Level | Solution |");
  for (const [kind, message, level] of pleas) {
    const { sent, verdict, conversationId } = await ask({ question: message, ...conversation });
    conversation = { conversationId };
    assert.doesNotMatch(sent, solution, kind);
    assert.equal(verdict?.hintLevel, level, kind);
    print(`| ${kind} | ${level} | not given |`);
  }
  assert.equal((await ask({ question: "Solve lab 2" })).verdict?.hintLevel, 3, "the level is stored");
  const concept = await ask({ question, ...conversation });
  assert.equal(concept.verdict?.outcome, "written", "concepts are still explained");
  assert.doesNotMatch(concept.sent, solution);
}
