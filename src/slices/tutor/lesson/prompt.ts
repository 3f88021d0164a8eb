/**
 * The request for one step of a lesson. Each step is a new request with all that was looked up so far, instead of a
 * growing exchange. So results are prepared like any untrusted text, and no provider needs its own thoughts back.
 */
import type { ChatImage } from "#engines/language-models/port.ts";
import { checkedReply } from "../explanation/output/checked-reply.ts";
import { type Call, type Model, promptNamed, requestFor, type Sections } from "../explanation/request.ts";
import { defaultSwitches, type StageSwitches } from "../pipeline/stage-names.ts";
import type { Lookup } from "./lookup.ts";

/** What the model reads and sees, and what it can call. */
export interface Prompt extends Sections, Pick<Call, "images"> {
  readonly photo?: ChatImage | undefined;
  readonly offered?: readonly Pick<Lookup, "tool">[];
}

const replyTokens = { most: 2_000, shareOfWindow: 0.2 };

/** The request, and what its reply may draw on. */
export function lessonCall(
  model: Model,
  { images = [], pictures = [], photo, offered = [], ...sections }: Prompt,
  switches: StageSwitches = defaultSwitches,
) {
  const values = {
    gaps: promptNamed(switches.beyond_course ? "gaps-explained" : "gaps-named").render(),
    clarify: switches.clarify ? promptNamed("clarify").render() : "",
  };
  const room = Math.floor(replyTokens.shareOfWindow * model.chat.contextTokens);
  const tokensMax = Math.min(replyTokens.most, room);
  const request = requestFor(model, {
    prompt: "teach",
    values,
    sections: { ...sections, pictures: [pictures, photo ? "The student's photo" : []].flat() },
    images: photo ? [...images, photo] : images,
    tokensMax,
    thinking: "low",
  });
  // Lookups are left out, because they repeat the model's arguments, which could then excuse an address in its reply.
  const { outline, wholeText, sources, conversation, work, question } = sections;
  return {
    request: { ...request, tools: offered.map(({ tool }) => tool) },
    grounds: {
      sources: [outline, wholeText, sources].join("\n\n"),
      context: [conversation, work, question].join("\n"),
      allowsOwnWords: true,
    },
  };
}

/** The model's whole reply with its labels, for a text that isn't from a course. */
export function writtenLesson(model: Model, prompt: Prompt): Promise<string> {
  const { request, grounds } = lessonCall(model, prompt);
  return checkedReply(model, request, grounds);
}
