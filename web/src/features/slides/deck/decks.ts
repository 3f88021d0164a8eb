/** What the pages about decks share. */
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { read } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { text } from "../../../ui/text.ts";
import "../messages.ts";
import "../slides.css";

export type DeckView = ReadOutput<"slides.getDeck">;
export type Deck = DeckView["deck"];
export type DrawnSlide = ReadOutput<"slides.drawSlides">["items"][number];
export type Slide = DrawnSlide["slide"];
export type SlideKind = DeckView["outline"][number]["kind"];

export const slideKinds: readonly SlideKind[] = [
  "cover",
  "bullets",
  "columns",
  "figure",
  "code",
  "table",
  "chart",
  "quote",
  "quiz",
];

export const kindOptions = () => slideKinds.map((value) => ({ value, label: text(`slides.kind.${value}`) }));

const drawnAtOnce = 12;
let lastDrawing: Promise<unknown> = Promise.resolve();

/** Each new slide asks for a drawing. Together, they would take all of the school's processes for heavy reads. */
function drawInTurn(deckId: string, slideIds: string[], signal: AbortSignal) {
  const drawing = lastDrawing.then(() => {
    signal.throwIfAborted();
    // The read gets no abort signal, because aborting would end the server process that the next read needs.
    return read("slides.drawSlides", { deckId, slideIds });
  });
  lastDrawing = drawing.catch(() => null);
  return drawing;
}

/** The slide at a position, loaded together with those around it. Heavy reads aren't live, so the key has the versions. */
export function useDrawn({ deck, slides }: DeckView, position: number) {
  const from = position - (position % drawnAtOnce);
  const group = slides.slice(from, from + drawnAtOnce).filter(({ isWritten }) => isWritten);
  const { data, error, refetch } = useQuery({
    queryKey: [
      "slides.drawSlides",
      deck.theme,
      group.map(({ slideId, version }) => `${slideId} ${version}`).sort(),
    ],
    queryFn: ({ signal }) =>
      drawInTurn(
        deck.deckId,
        group.map(({ slideId }) => slideId),
        signal,
      ),
    enabled: group.length > 0,
    staleTime: Number.POSITIVE_INFINITY,
    placeholderData: keepPreviousData,
  });
  const drawn = data?.items.find(({ slideId }) => slideId === slides[position]?.slideId);
  return { drawn, error, retry: () => void refetch() };
}

/** Gives each item its position as a key, for lists that are only ever replaced as a whole. */
export function numbered<Item>(items: readonly Item[]): { readonly at: number; readonly item: Item }[] {
  return items.map((item, at) => ({ at, item }));
}
