/** The adapters for SearXNG, which a school can run itself, and the Brave Search API. */
import { z } from "zod";
import { getJson } from "../language-models/http.ts";
import type { WebSearch } from "./port.ts";

export const searchProviders = ["searxng", "brave"] as const;

export interface SearchServer {
  readonly provider: (typeof searchProviders)[number];
  readonly url: string;
  readonly key: string | null;
}

const resultsMax = 5;
const timeoutMs = 8_000;
/** Brave's limits. */
const [queryLengthMax, queryWordsMax] = [400, 50];

const results = z.object({ results: z.array(z.unknown()) });
const result = z.object({
  title: z.string(),
  url: z.url({ protocol: /^https?$/ }).max(2_000),
  content: z.string().nullish(),
  description: z.string().nullish(),
});

/** Both with strict safe search, because many students are children. */
const providers = {
  searxng: {
    path: "/search?format=json&safesearch=2",
    headers: (key: string) => ({ authorization: `Bearer ${key}` }),
    schema: results,
  },
  brave: {
    path: "/web/search?safesearch=strict&text_decorations=false&result_filter=web",
    headers: (key: string) => ({ "x-subscription-token": key }),
    schema: z.object({ web: results.default({ results: [] }) }).transform(({ web }) => web),
  },
};

/** Results without text or without a web address are left out. */
export function searchAdapter({ provider, url, key }: SearchServer): WebSearch {
  const { path, headers, schema } = providers[provider];
  return async (query, signal) => {
    const q = query.slice(0, queryLengthMax).trim().split(/\s+/, queryWordsMax).join(" ");
    const found = await getJson(`${url}${path}&${new URLSearchParams({ q })}`, schema, {
      headers: key === null ? {} : headers(key),
      signal,
      timeoutMs,
    });
    return found.results
      .flatMap((each) => result.safeParse(each).data ?? [])
      .map((each) => ({
        title: each.title.slice(0, 200),
        url: each.url,
        text: (each.content ?? each.description ?? "").slice(0, 1_000),
      }))
      .filter(({ text }) => text !== "")
      .slice(0, resultsMax);
  };
}
