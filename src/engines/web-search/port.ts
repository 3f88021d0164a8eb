/** Searching the web, for questions that the course doesn't answer. */

export interface WebResult {
  readonly title: string;
  /** Always http or https. */
  readonly url: string;
  /** The search engine's excerpt, as plain text. Lyceum never opens the page. */
  readonly text: string;
}

/** The best few results. Throws `ModelFailure`, or the reason of `signal`. */
export type WebSearch = (query: string, signal: AbortSignal) => Promise<readonly WebResult[]>;
