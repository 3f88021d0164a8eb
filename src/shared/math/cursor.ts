/** The parser's place in the tokens. It never goes back, so the time for reading can't explode with nested brackets. */
import type { Token } from "./tokens.ts";
import { Unclear } from "./unclear.ts";

const depthMax = 24;

export class Cursor {
  /** Other things that the writer may have meant, each as a complete text, where we chose the usual reading of something ambiguous. */
  readonly suggestions: string[] = [];
  /** Whether the next bar closes an absolute value. */
  isInBars = false;
  readonly text: string;
  readonly #tokens: readonly Token[];
  #at = 0;
  #depth = 0;

  constructor(text: string, tokens: readonly Token[]) {
    this.text = text;
    this.#tokens = tokens;
  }

  peek(ahead = 0): Token | undefined {
    return this.#tokens[this.#at + ahead];
  }

  /** Where the next token starts in the text. */
  get start(): number {
    return this.peek()?.from ?? this.text.length;
  }

  /** Where the last token ended. */
  get end(): number {
    return this.peek(-1)?.to ?? 0;
  }

  /** Whether the next token follows without a space. */
  get isTight(): boolean {
    return this.start === this.end;
  }

  /** Whether that token is one of these signs, each of which is one character. */
  sees(signs: string, ahead = 0): boolean {
    const token = this.peek(ahead);
    return token?.kind === "sign" && signs.includes(token.value);
  }

  next(): Token {
    const token = this.peek();
    if (token === undefined) throw new Unclear("incomplete");
    this.#at++;
    return token;
  }

  /** Moves past the next token if it's one of these signs, and returns the sign. */
  take(signs: string): string | null {
    return this.sees(signs) ? this.next().value : null;
  }

  /** Like `take`, for a bracket that must come now. */
  close(signs: string): string {
    const found = this.take(signs);
    if (found !== null) return found;
    throw new Unclear("brackets", "", this.peek() === undefined ? [this.text + signs.charAt(0)] : []);
  }

  /** Runs `read` one level deeper, such as inside brackets. Throws `Unclear` if the nesting is too deep. */
  nested<Result>(read: () => Result, isInBars = this.isInBars): Result {
    if (++this.#depth > depthMax) throw new Unclear("too_long");
    const outside = this.isInBars;
    this.isInBars = isInBars;
    const result = read();
    this.isInBars = outside;
    this.#depth--;
    return result;
  }

  replaced(from: number, to: number, part: string): string {
    return this.text.slice(0, from) + part + this.text.slice(to);
  }

  bracketed(from: number, to: number): string {
    return this.replaced(from, to, `(${this.text.slice(from, to)})`);
  }
}
