/** What a setting is, and the parsers that several settings share. Each returns null for an invalid text. */

/** The name and values of a setting. The documentation and `lyceum config` are created from these. */
export interface Setting<Value> {
  /** The name in the file. Options have two dashes before it. */
  readonly name: string;
  readonly summary: string;
  /** The accepted values, in words. */
  readonly takes: string;
  readonly fallback: Value;
  /** Returns the value, or null if the text is invalid. */
  readonly parse: (text: string) => Value | null;
  /** `lyceum config` lists secrets without their values. */
  readonly secret?: true;
}

export function setting<Value>(spec: Setting<Value>): Setting<Value> {
  return spec;
}

export function nonEmpty(text: string): string | null {
  return text === "" ? null : text;
}

export function port(text: string): number | null {
  return /^\d{1,5}$/.test(text) && Number(text) <= 65_535 ? Number(text) : null;
}

export function wholeNumber(lowest: number, highest: number): (text: string) => number | null {
  return (text) =>
    /^\d{1,9}$/.test(text) && Number(text) >= lowest && Number(text) <= highest ? Number(text) : null;
}

/** `10.0.0.5:50061`, `school.example:50061` or `[::1]:50061`. */
export function hostAndPort(text: string): string | null {
  const [, host = "", digits = ""] = /^(\[[0-9a-fA-F:.]+\]|[A-Za-z0-9.-]+):(\d{1,5})$/.exec(text) ?? [];
  return host !== "" && (port(digits) ?? 0) > 0 ? text : null;
}

export function webOrigin(text: string): string | null {
  const trimmed = text.replace(/\/$/, "");
  return URL.canParse(trimmed) && /^https?:\/\//.test(trimmed) && new URL(trimmed).origin === trimmed
    ? trimmed
    : null;
}

type Kind = Omit<Setting<string | null>, "name" | "summary">;

/** The address of a tutoring server or a runner. */
export const serverAddress: Kind = {
  takes: "https://host:port, or http:// on this machine",
  fallback: null,
  parse: (text) =>
    /^(https:|http:\/\/(localhost|127\.0\.0\.1|\[::1\]):)/.test(text) ? webOrigin(text) : null,
};

/** The secret token by which a tutoring server or a runner recognizes its school. */
export const sharedToken: Kind = {
  takes: "at least 32 characters without spaces",
  fallback: null,
  parse: (text) => (/^[!-~]{32,}$/.test(text) ? text : null),
  secret: true,
};
