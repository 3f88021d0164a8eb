/** The numbers and letters in front of list items, which files don't store but only describe. */
import { escaped } from "./tree.ts";

const alphabets = {
  latin: "abcdefghijklmnopqrstuvwxyz",
  greek: "αβγδεζηθικλμνξοπρστυφχψω",
  russian: "абвгдежзиклмнопрстуфхцчшщыэюя",
  hebrew: "אבגדהוזחטיכלמנסעפצקרשת",
  arabic: "أبتثجحخدذرزسشصضطظعغفقكلمنهوي",
  abjad: "أبجدهوزحطيكلمنسعفصقرشتثخذضظغ",
  korean: "가나다라마바사아자차카타파하",
  katakana: "アイウエオカキクケコサシスセソタチツテトナニヌネノハヒフヘホマミムメモヤユヨラリルレロワヲン",
  stems: "甲乙丙丁戊己庚辛壬癸",
  circled: "①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳",
};
const numerals = Object.entries({
  m: 1000,
  cm: 900,
  d: 500,
  cd: 400,
  c: 100,
  xc: 90,
  l: 50,
  xl: 40,
  x: 10,
  ix: 9,
  v: 5,
  iv: 4,
  i: 1,
});

/** After z come aa, bb and so on, as in Office. */
const lettersFrom = (alphabet: string) => (number: number) =>
  (alphabet[(number - 1) % alphabet.length] ?? "").repeat(Math.ceil(number / alphabet.length));

function roman(number: number): string {
  const [numeral, value] = numerals.find(([, each]) => each <= number) ?? [];
  return value === undefined ? "" : numeral + roman(number - value);
}

const digitsIn = (numberingSystem: string) => (number: number) =>
  number.toLocaleString("en", { numberingSystem, useGrouping: false });

function chinese(number: number): string {
  const digits = digitsIn("hanidec")(number);
  return digits.length === 2 ? `${digits[0]}十${digits[1]}`.replace(/^一|〇$/g, "") : digits;
}

/** The number formats. Each pattern matches the format's names in Word, PowerPoint, OpenDocument and HTML. */
const formats: readonly (readonly [RegExp, (number: number) => string])[] = [
  [/^(none|)$/, () => ""],
  [/Letter$|^alpha[LU]c|^[aA]$/, lettersFrom(alphabets.latin)],
  [/Roman$|^roman|^[iI]$/, roman],
  [/^decimalZero|^01/, (number) => String(number).padStart(2, "0")],
  [/^[αΑ]/, lettersFrom(alphabets.greek)],
  [/^russian|^[аА]/, lettersFrom(alphabets.russian)],
  [/^hebrew|^א/, lettersFrom(alphabets.hebrew)],
  [/^arabicAlpha|^arabic1|^أ/, lettersFrom(alphabets.arabic)],
  [/^arabicAbjad|^arabic2/, lettersFrom(alphabets.abjad)],
  [/^ganada|^가/, lettersFrom(alphabets.korean)],
  [/^aiueo|^[アｱ]/, lettersFrom(alphabets.katakana)],
  [/^hindiNum|^१/, digitsIn("deva")],
  [/^thaiNum|^๑/, digitsIn("thai")],
  [/^١/, digitsIn("arab")],
  [/^ideographTraditional|^甲/, lettersFrom(alphabets.stems)],
  [/EnclosedCircle|^circleNum|^①/, lettersFrom(alphabets.circled)],
  [/^(chinese|japanese|taiwanese)Counting|^ea1|^一/, chinese],
];
const capitals = /^upper|Upper$|Uc|^[AIΑА]/;

/** Item `number` in a format such as `lowerRoman`, without punctuation. Unknown formats give digits. */
export function numberIn(format: string, number: number): string {
  const write = formats.find(([names]) => names.test(format))?.[1];
  if (write === undefined || !(number >= 1 && number < 4_000)) return String(number);
  return capitals.test(format) ? write(number).toUpperCase() : write(number);
}

/** Counts the items of one list with its levels. */
export class ListCounter {
  readonly #numbers: (number | undefined)[] = [];

  /** The next number on a level, from 0. Deeper levels start again, except those that count on. */
  next(level: number, start: number, countsOn = (_deeper: number) => false): number {
    const number = (this.#numbers[level] ?? start - 1) + 1;
    for (const deeper of this.#numbers.keys())
      if (deeper > level && !countsOn(deeper)) this.#numbers[deeper] = undefined;
    this.#numbers[level] = number;
    return number;
  }

  /** Undefined if the level has had no item yet. */
  current(level: number): number | undefined {
    return this.#numbers[level];
  }

  restart(level: number): void {
    this.#numbers.length = Math.min(level, this.#numbers.length);
  }
}

/** An item with a label such as "b)", or with a bullet if that is empty. */
export function listItem(label: string, inner: string): string {
  return label === "" ? `<li>${inner}</li>` : `<li data-label="${escaped(label)}">${inner}</li>`;
}
