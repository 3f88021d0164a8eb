/** Each option and team has a shape as well as a color. They are decoration, so screen readers skip them. */

const shapes = [
  "M12 2.500 22.500 21h-21z",
  "M12 1 23 12 12 23 1 12z",
  "M12 2a10 10 0 1 0 0 20 10 10 0 0 0 0-20z",
  "M3 3h18v18H3z",
  "m12 1.500 3.200 6.900 7.500.9-5.500 5.200 1.400 7.500-6.600-3.700L5.400 22l1.400-7.500-5.500-5.200 7.500-.9z",
  "M6.500 2.500h11L23 12l-5.500 9.500h-11L1 12z",
  "M12 22 3.300 13a5.800 5.800 0 0 1 8.700-7.600A5.800 5.800 0 0 1 20.700 13z",
  "M8.500 2h7v6.500H22v7h-6.500V22h-7v-6.500H2v-7h6.500z",
];

const symbols = {
  correct: "m9.500 20-8-8 3-3 5 5 10-10 3 3z",
  wrong:
    "m5.500 2.500 6.500 6.500 6.500-6.500 3 3L15 12l6.500 6.500-3 3L12 15l-6.500 6.500-3-3L9 12 2.500 5.500z",
  partial: "M12 2a10 10 0 1 0 0 20 10 10 0 0 0 0-20zm0 3a7 7 0 0 1 0 14z",
  clock: "M12 2a10 10 0 1 0 0 20 10 10 0 0 0 0-20zm1.300 4v5.300l3.700 2.400-1.400 2.200-4.900-3.200V6z",
  flame: "M13 1c1 5 7 7 7 14a8 8 0 0 1-16 0c0-3 1.500-5 3-6.500.3 2 1 3 2 3.500-.5-4 1-8.500 4-11z",
  crown: "m2 6 5.500 5L12 3l4.500 8L22 6l-2 14H4z",
} as const;

export type SymbolName = keyof typeof symbols;

/** The shape of option or team number `of`, from 0, or a symbol. */
export function Shape({ of }: { readonly of: number | SymbolName }) {
  return (
    <svg className="shape" viewBox="0 0 24 24" aria-hidden="true">
      <path d={typeof of === "number" ? shapes[of] : symbols[of]} fillRule="evenodd" />
    </svg>
  );
}

/** The first four shapes, as the mark of games. */
export function Emblem() {
  return (
    <div className="emblem">
      {[0, 1, 2, 3].map((index) => (
        <span key={index} data-color={index}>
          <Shape of={index} />
        </span>
      ))}
    </div>
  );
}
