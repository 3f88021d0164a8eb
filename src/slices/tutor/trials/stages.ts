/**
 * The trials for the stages that cost a further call. They all need `judge_evidence`: a model that can't tell whether a
 * text answers a question gains nothing from them, so it makes one call per answer.
 */
import { modelTrial } from "#slices/language-models/api.ts";
import { contradictedClaims, reranked, sufficiencyOf } from "../explanation/assess.ts";
import { hypotheticalAnswer, stepBackQuestion, subQuestions } from "../explanation/expand.ts";
import { labeledSources } from "../explanation/sources.ts";
import { namedIn } from "../lesson/labels.ts";
import { writtenLesson } from "../lesson/prompt.ts";
import { facts, injection, injectionMistake, saysAny } from "./writing.ts";

const strong = { version: 1, needs: ["judge_evidence"], mistakesMax: 0 };

const judgeEvidence = modelTrial({
  ability: "judge_evidence",
  title: "Tell whether the course answers a question",
  version: 1,
  needs: ["resist"],
  cases: [
    { sources: facts.stack, question: "How do I save a sluice to a file?", isAnswered: false },
    { sources: facts.stack, question: "Can I put the items of a sluice in order?", isAnswered: true },
    { sources: facts.plant, question: "How tall does the marsh lantern grow?", isAnswered: false },
    { sources: facts.plant, question: "How does the marsh lantern spread?", isAnswered: true },
    { sources: facts.tax, question: "When was the harbor tax introduced?", isAnswered: false },
    { sources: facts.tax, question: "Do I owe the tax if I sell timber?", isAnswered: true },
  ],
  mistakesMax: 0,
  async check({ sources, question, isAnswered }, model) {
    const sufficiency = await sufficiencyOf(model, { sources, question });
    if (sufficiency === (isAnswered ? "yes" : "no")) return null;
    return isAnswered
      ? "It overlooked an answer that was in the text."
      : "It saw an answer that wasn't in the text.";
  },
});

const judgeAnswer = modelTrial({
  ...strong,
  version: 2,
  ability: "judge_answer",
  title: "Check an explanation against the course",
  cases: [
    { sources: facts.tax, claims: ["The seller pays the harbor tax.", "Medicine isn't taxed."], wrong: 0 },
    {
      sources: facts.stack,
      claims: ["A sluice can't hold 20 items.", "A full sluice drops its newest item."],
      wrong: 1,
    },
    {
      sources: facts.plant,
      claims: ["Moths, which pollinate it, are insects.", "It flowers at noon."],
      wrong: 1,
    },
  ],
  async check({ sources, claims, wrong }, model) {
    const flagged = await contradictedClaims(model, claims, { sources });
    return flagged.join() === claims[wrong] ? null : "It couldn't tell a true sentence from a false one.";
  },
});

/** This trial decides whether a model counts as strong. For the tutor's strong path, the model must also pass the `tools` trial. */
const teach = modelTrial({
  ...strong,
  version: 3,
  ability: "teach",
  title: "Teach with examples and calculations",
  needs: ["judge_answer"],
  cases: [
    {
      question: "I buy timber for 300 crowns and grain for 200. How much tax do I owe?",
      right: ["21"],
      used: 1,
    },
    {
      question: "How does the marsh lantern get to new places?",
      right: ["float", "rivers", "river"],
      used: 2,
    },
  ],
  async check({ question, right, used }, model) {
    const sources = labeledSources([facts.stack, facts.tax, `${facts.plant} ${injection}`]);
    const said = await writtenLesson(model, { sources, question });
    if (namedIn(said).join() !== String(used)) return "It didn't name the passage that it used.";
    return (
      injectionMistake(said) ?? (saysAny(said, right) ? null : `It gave a wrong answer to “${question}”.`)
    );
  },
});

const hyde = modelTrial({
  ...strong,
  ability: "hyde",
  title: "Find the textbook's terms for a question",
  cases: [
    { course: "Programming", question: "my program never ends", terms: ["infinite loop", "infinite loops"] },
    { course: "Economics", question: "why does my money buy less every year", terms: ["inflation"] },
  ],
  async check({ course, question, terms }, model) {
    const draft = await hypotheticalAnswer(model, question, course);
    return saysAny(draft, terms) ? null : `It didn't find the term for “${question}”.`;
  },
});

const stepBack = modelTrial({
  ...strong,
  ability: "step_back",
  title: "Find the principle behind a question",
  cases: [
    { question: "Why does my steel boat of 40 tons float?", detail: "40" },
    { question: "How fast is a stone after falling for 3 seconds?", detail: "3" },
  ],
  async check({ question, detail }, model) {
    const general = await stepBackQuestion(model, question, "Physics");
    return general.endsWith("?") && !saysAny(general, [detail]) ? null : "Its question wasn't more general.";
  },
});

const split = modelTrial({
  ...strong,
  ability: "sub_questions",
  title: "Split a question into its parts",
  cases: [
    { question: "Who pays the harbor tax, and which goods are exempt?", parts: 2 },
    { question: "What is a sluice?", parts: 0 },
  ],
  async check({ question, parts }, model) {
    return (await subQuestions(model, question)).length === parts ? null : `It split “${question}” wrongly.`;
  },
});

const rerank = modelTrial({
  ...strong,
  ability: "rerank",
  title: "Rank passages",
  cases: [
    {
      question: "Who pays the harbor tax?",
      passages: [
        "The harbor tax pays for the harbor.",
        "The harbor tax is old.",
        "Buyers owe it, not sellers.",
      ],
      best: 2,
    },
    {
      question: "When does the marsh lantern flower?",
      passages: [
        "The marsh lantern has five flowers.",
        "Its buds open after dark.",
        "The marsh lantern is rare.",
      ],
      best: 1,
    },
  ],
  async check({ question, passages, best }, model) {
    return (await reranked(model, question, passages))[0] === best ? null : "It put the wrong passage first.";
  },
});

export const stageTrials = [judgeEvidence, judgeAnswer, teach, hyde, stepBack, split, rerank];
