/** The texts of a question. Plain ones appear without the code for formatting, which loads while players wait. */
import { lazy, Suspense, useContext, useEffect } from "react";
import { parseShortText } from "../../../../../src/shared/text/short-text.ts";
import { GameContext } from "./game-context.ts";

const load = () => import("./formatted.ts");
const Markdown = lazy(async () => ({ default: (await load()).Markdown }));
const ShortText = lazy(async () => ({ default: (await load()).ShortText }));

/** One line that starts with a letter and has nothing that Markdown would change. */
const plainLine = /^\p{L}[\p{L}\p{M}\p{N} ,.;?!'’"“”()%°-]*$/u;

/** Loads the code for formatting and formulas, so that no question has to wait for it. */
export function usePreloadedFormatting(isWanted: boolean): void {
  useEffect(() => {
    if (isWanted) Promise.all([load(), import("../../../shared/markdown/draw-formula.ts")]).catch(() => {});
  }, [isWanted]);
}

/** A question or an explanation. */
export function LongText({ source }: { readonly source: string }) {
  const { imageUrl } = useContext(GameContext);
  const plain = <p>{source}</p>;
  if (plainLine.test(source)) return plain;
  return (
    <Suspense fallback={plain}>
      <Markdown source={source} imageUrl={imageUrl} />
    </Suspense>
  );
}

export function OptionText({ source }: { readonly source: string }) {
  const { imageUrl } = useContext(GameContext);
  const plain = <span className="preserve">{source}</span>;
  if (parseShortText(source).every((part) => part.kind === "text" && part.text === part.source)) return plain;
  return (
    <Suspense fallback={plain}>
      <ShortText source={source} imageUrl={imageUrl} />
    </Suspense>
  );
}

/** The card with the question. Long ones get smaller type. */
export function QuestionCard({ source }: { readonly source: string }) {
  return (
    <div id="lead" className="question-card" dir="auto" data-long={source.length > 140}>
      <LongText source={source} />
    </div>
  );
}
