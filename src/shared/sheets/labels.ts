/** How the labels of problems and parts count upward. */

/** In order. */
export const romans = ["i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix", "x"];

/** 4 after 3, c after b, and iii after ii. The labels "i" and "v" can be letters or numerals, so two can follow them. */
export function labelsAfter(label: string): string[] {
  const lower = label.toLowerCase();
  const numeral = romans.includes(lower) ? romans[romans.indexOf(lower) + 1] : undefined;
  const counted = label.replace(/\d{1,6}$|(?<!\p{L})[a-y]$/iu, (last) =>
    /\d/.test(last) ? String(Number(last) + 1) : String.fromCharCode(last.charCodeAt(0) + 1),
  );
  return [
    ...(numeral === undefined ? [] : [label === lower ? numeral : numeral.toUpperCase()]),
    ...(counted === label ? [] : [counted]),
  ];
}
