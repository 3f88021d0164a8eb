/** Points, names, distributions and standings. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { plainText } from "#shared/text/plain-text.ts";
import { ItemContent, staffKeys } from "#slices/question-bank/api.ts";
import { distributionOf } from "./distribution.ts";
import { requireAllowedName } from "./names.ts";
import { scoreAnswer } from "./points.ts";
import { isPlayable, itemQuestion, pollQuestion, timeLimitMs } from "./questions.ts";
import { rank, rankTeams } from "./standings.ts";

const question = (content: object) =>
  itemQuestion(ItemContent.parse({ text: "Which?", ...content }), 1, staffKeys("system"));
const choice = question({
  type: "single_choice",
  options: [
    { id: "a", text: "Right", credit: 1 },
    { id: "b", text: "Half right", credit: 0.5 },
    { id: "c", text: "Very wrong", credit: -1 },
  ],
});
const chosen = (...optionIds: string[]) => ({ optionIds, text: "" });
const typed = (text: string) => ({ optionIds: [], text });
const usual = {
  settings: { scoring: "speed", seconds: 20 },
  elapsedMs: 0,
  timeFactor: 1,
  streak: 0,
} as const;

test("points follow the credit, the time, the streak and the way of scoring", () => {
  for (const [scoring, option, elapsedMs, timeFactor, streak, points] of [
    ["speed", "a", 500, 1, 0, 1_000],
    ["speed", "a", 10_000, 1, 0, 750],
    ["speed", "a", 20_000, 1, 0, 500],
    ["speed", "a", 20_000, 2, 0, 750],
    ["speed", "a", 0, 1, 2, 1_200],
    ["speed", "a", 0, 1, 9, 1_500],
    ["speed", "b", 10_000, 1, 3, 375],
    ["speed", "c", 0, 1, 3, 0],
    ["gentle", "a", 20_000, 1, 1, 920],
    ["accuracy", "a", 20_000, 1, 4, 1_000],
  ] as const) {
    const circumstances = { settings: { scoring, seconds: 20 }, elapsedMs, timeFactor, streak };
    assert.equal(
      scoreAnswer(choice, chosen(option), circumstances).points,
      points,
      JSON.stringify(circumstances),
    );
  }
});

test("a text with one gap is asked as a choice, a short text or a number", () => {
  const withGaps = (...gaps: object[]) =>
    ItemContent.parse({ type: "gap_text", text: "Orion has [[1]].", gaps });
  const options = [
    { id: "a", text: "a belt", credit: 1 },
    { id: "b", text: "a ring" },
  ];
  const dropdown = { id: "1", kind: "dropdown", options };
  for (const [gap, type, right, wrong] of [
    [dropdown, "single_choice", chosen("a"), chosen("b")],
    [{ id: "1", kind: "text", answers: [{ text: "stars" }] }, "short_text", typed("Stars"), typed("moons")],
    [{ id: "1", kind: "number", numbers: [{ value: "7" }] }, "numeric", typed("7"), typed("8")],
  ] as const) {
    assert.ok(isPlayable(withGaps(gap)), type);
    const asked = itemQuestion(withGaps(gap), 1);
    assert.deepEqual([asked.shown.type, plainText(asked.shown.text)], [type, "Orion has ___."]);
    assert.deepEqual(
      [right, wrong].map((answer) => scoreAnswer(asked, answer, usual).points),
      [1_000, 0],
    );
  }
  assert.ok(!isPlayable(withGaps(dropdown, { ...dropdown, id: "2" })));
});

test("an answer must fit its question, and come within the player's own time", () => {
  const poll = pollQuestion({ type: "poll", text: "Tea?", options: ["Yes", "No"] });
  const cloud = pollQuestion({ type: "word_cloud", text: "One word", options: [] });
  for (const [asked, answer] of [
    [choice, chosen()],
    [choice, chosen("a", "b")],
    [choice, chosen("z")],
    [choice, typed("Right")],
    [poll, chosen("1", "2")],
    [poll, chosen("3")],
    [cloud, chosen("1")],
    [cloud, typed("  ")],
  ] as const)
    assert.throws(() => scoreAnswer(asked, answer, usual), { code: "invalid_answer" });
  assert.throws(() => scoreAnswer(choice, chosen("a"), { ...usual, elapsedMs: 20_001 }), {
    code: "too_late",
  });
  assert.equal(
    scoreAnswer(choice, chosen("a"), { ...usual, elapsedMs: 30_000, timeFactor: 1.5 }).points,
    500,
  );
  assert.equal(scoreAnswer(poll, chosen("1"), { ...usual, streak: 3 }).streak, 3);
});

test("names can be in any script, but can't be markup or rude", () => {
  const check = (name: string, accountName: string | null = null) =>
    requireAllowedName(name, { accountName, isTaken: false });
  for (const name of ["Zoë", "李雷", "O'Brien", "Star 🌟", "अनिल", "Cassandra", "Scunthorpe", "Player 455"])
    check(name);
  for (const name of [
    "<script>x</script>",
    "=1+1",
    "fuck",
    "FuUuck",
    "sh1t",
    "f.u.c.k",
    "f u c k",
    "ｆｕｃｋ",
  ])
    assert.throws(() => check(name), { code: "name_not_allowed" }, name);
  check("Dick", "Dick Feynman");
});

test("a guest can have a real name that contains a rude word, but not an insult made from one", () => {
  const check = (name: string) => requireAllowedName(name, { accountName: null, isTaken: false });
  const names = `Anushka, Fukuda, Harshit, Shital, Tanushree, Annalise, Dickinson, Cummings, Pornchai, Semenov, György,
    Airlangga, Kikelomo, Fagunwa, Wankhede, Assmus, Slutsky, Dildora, Гаревски, Ngọc Bích, Fu Wei, ANUSHKA, Fukuda99`;
  for (const name of names.split(/,\s+/)) assert.doesNotThrow(() => check(name), name);
  const insults = `anus, Mr Anus, anus99, fuk, fukkk, fuker, motherfucker, xfuckx, fvckboy, bullshit, shithead, shitty, sHiT,
    a55hole, asses, dumb ass, TinyDick, bigdick, dickhead, wanker, faggot, bitchboy, pornstar, Anushka shit, mrblowjob`;
  for (const name of insults.split(/,\s+/))
    assert.throws(() => check(name), { code: "name_not_allowed" }, name);
});

test("typed answers are grouped, and rude ones stay off the projector", () => {
  const cloud = pollQuestion({ type: "word_cloud", text: "One word", options: [] });
  const answers = ["Vast", " vast", "shit", "dark", "VAST"].map((text) => ({
    response: typed(text),
    fraction: null,
  }));
  const { answered, counts } = distributionOf(cloud, answers);
  assert.equal(answered, 5);
  assert.deepEqual(
    counts.map(({ value, count }) => `${value} ${count}`),
    ["Vast 3", "dark 1"],
  );
});

test("equal points share a place, and a small team can beat a large one", () => {
  const players = [500, 900, 500, 100].map((points, at) => ({ points, team: at === 1 ? 1 : 0 }));
  assert.deepEqual(
    rank(players).map(({ place, behind }) => [place, behind]),
    [
      [1, 0],
      [2, 400],
      [2, 400],
      [4, 400],
    ],
  );
  assert.deepEqual(rankTeams(players), [
    { team: 1, size: 1, points: 900, place: 1 },
    { team: 0, size: 3, points: 367, place: 2 },
  ]);
});

test("a poll's question is shown as typed, like its options", () => {
  const markdown = (text: string) => pollQuestion({ type: "word_cloud", text, options: [] }).shown.text;
  for (const text of ["# of moons?", "> 5 or not?", "Is it _this_ or ~~that~~?", "\\* or \\\\?", "$5 and $6"])
    assert.equal(plainText(markdown(text)), text);
  assert.equal(markdown("- 5 is what?"), "\\- 5 is what?");
  assert.equal(markdown("Is $x_1$ **really** `a*b`?"), "Is $x_1$ **really** `a*b`?");
});

const numbered = (length: number) =>
  Array.from({ length }, (_, at) => ({ id: `o${at}`, text: `Moon ${at}` }));
const ordering = question({ type: "ordering", options: numbered(3) });
const shortText = question({ type: "short_text", answers: [{ text: "anus" }] });

test("a game asks questions with up to 8 options", () => {
  const withOptions = (count: number) =>
    ItemContent.parse({ type: "ordering", text: "Sort.", options: numbered(count) });
  assert.deepEqual([8, 9].map(withOptions).map(isPlayable), [true, false]);
});

test("typing and ordering get twice as long as choosing", () => {
  assert.deepEqual(
    [choice, shortText, ordering].map((asked) => timeLimitMs(asked, { seconds: 15 })),
    [15_000, 30_000, 30_000],
  );
});

test("a partly correct answer ends a streak", () => {
  assert.equal(scoreAnswer(choice, chosen("b"), { ...usual, streak: 4 }).streak, 0);
});

test("the reveal counts each option, and shows all that earn full credit as correct", () => {
  const options = numbered(3).map((option, at) => ({ ...option, credit: at === 2 ? 0.5 : 1 }));
  const asked = question({ type: "single_choice", options });
  const { correct, counts } = distributionOf(
    asked,
    ["o1", "o1", "o2"].map((id) => scoreAnswer(asked, chosen(id), usual)),
  );
  assert.equal(correct, 2);
  assert.deepEqual(
    Object.fromEntries(counts.map(({ value, count, isCorrect }) => [value, [count, isCorrect]])),
    { o0: [0, true], o1: [2, true], o2: [1, false] },
  );
});

test("the reveal of an ordering question counts who put each option in its place", () => {
  const answers = [chosen("o0", "o1", "o2"), chosen("o0", "o2", "o1")];
  const { counts } = distributionOf(
    ordering,
    answers.map((answer) => scoreAnswer(ordering, answer, usual)),
  );
  assert.deepEqual(
    counts.map(({ count }) => count),
    [2, 1, 1],
  );
});

test("a correct answer is shown even if the filter finds it rude", () => {
  const answers = ["anus", "shit"].map((text) => scoreAnswer(shortText, typed(text), usual));
  assert.deepEqual(distributionOf(shortText, answers).counts, [{ value: "anus", count: 1, isCorrect: true }]);
});

test("a number that isn't understood can be typed again, and earns a simulated player nothing", () => {
  const asked = itemQuestion(
    ItemContent.parse({ type: "numeric", text: "How many?", numbers: [{ value: "1250" }] }),
    1,
  );
  assert.throws(() => scoreAnswer(asked, typed("12..5"), usual), { code: "answer_unclear" });
  assert.equal(scoreAnswer(asked, typed("12..5"), { ...usual, isSimulated: true }).points, 0);
  assert.equal(scoreAnswer(asked, { ...typed("1.250"), language: "de" }, usual).fraction, 1);
});
