/** Fetches web pages politely, and reads them in a thread, because they come from anyone. */

/** Why an address gave no page. `other_site` is a permanent redirect to another site, and `detour` is a temporary one. */
export const fetchProblems = [
  "not_found",
  "robots",
  "login",
  "refused",
  "too_many_requests",
  "server_error",
  "unreachable",
  "timeout",
  "private_address",
  "redirect_loop",
  "other_site",
  "detour",
  "too_large",
  "too_complex",
  "not_a_page",
] as const;
export type FetchProblem = (typeof fetchProblems)[number];

export class FetchFailure extends Error {
  override readonly name = "FetchFailure";
  readonly problem: FetchProblem;
  /** An HTTP status or a host. Can be empty. */
  readonly detail: string;

  constructor(problem: FetchProblem, detail = "") {
    super(`${problem} ${detail}`.trim());
    this.problem = problem;
    this.detail = detail;
  }
}

export const responseBytesMax = 5 * 1024 ** 2;
/** The rest of a longer article is left out. */
export const articleLengthMax = 200_000;
export const excerptLengthMax = 4_000;

/** What a server sent. */
export interface RawPage {
  /** After redirects. */
  readonly url: string;
  /** The header, with its charset. */
  readonly contentType: string;
  readonly bytes: Uint8Array;
}

/**
 * Style sheets, by the address that the page links to. `url` is the address after redirects. A sheet that doesn't exist has an
 * empty text.
 */
export type StyleSheets = ReadonlyMap<string, { readonly url: string; readonly text: string }>;

/** For conditional requests (RFC 9110 §13). Empty if the server sent none. */
export interface Validators {
  readonly etag: string;
  readonly lastModified: string;
}

/** The main text of a page. Texts are empty where the page doesn't say. */
export interface Article {
  readonly title: string;
  readonly markdown: string;
  /** The same for all pages that have the same words. */
  readonly fingerprint: string;
  readonly author: string;
  /** Milliseconds UTC. */
  readonly publishedAt: number | null;
  /** A language code such as `en`. */
  readonly language: string;
  /** A name such as `CC BY 4.0`, or an address. */
  readonly license: string;
  readonly topics: readonly string[];
  /** See `readingDifficulty`. */
  readonly difficulty: number | null;
  /** Whether prompt injections were removed from the text. */
  readonly hadInjections: boolean;
  /** Whether collapsed sections or embedded content were left out. */
  readonly lacksParts: boolean;
}

export interface ReadPage {
  /** `login` is a page that asks for a password instead of showing anything. */
  readonly kind: "page" | "login" | "sitemap" | "feed";
  readonly title: string;
  /** Absolute addresses, each once, in the order of the page. */
  readonly links: readonly string[];
  /** Whether the page asks not to be indexed. */
  readonly isNoindex: boolean;
  /** Null if there is hardly any text. */
  readonly article: Article | null;
  /** The start of the article, or of what little text the page has. For comparing pages. */
  readonly excerpt: string;
}

export interface Crawler extends AsyncDisposable {
  /**
   * Obeys robots.txt and waits for the host's turn, also for each redirect. Returns null if `known` is still current.
   * Throws `FetchFailure`, or the reason of the signal.
   */
  download(
    url: string,
    options: {
      readonly known: (Validators & { readonly url: string }) | null;
      readonly mayRedirectTo: (url: string) => boolean;
    },
  ): Promise<(RawPage & Validators & { readonly isNoindex: boolean }) | null>;
  /**
   * Fetches the page's style sheets like pages, each once. `outage` is set if the page's own site has one but couldn't send
   * it, so the article may have hidden text. Throws `FetchFailure` if it's no web page, sitemap or feed, takes too much
   * time or memory, or if its site asks us to come back later.
   */
  read(page: RawPage): Promise<ReadPage & { readonly outage: FetchFailure | null }>;
}
