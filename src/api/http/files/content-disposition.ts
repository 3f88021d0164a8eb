/** File names in headers (RFC 6266): a simple one for old clients, and the real one for all others. */

/** The header's value. Old clients get a copy of `fileName` in ASCII. */
export function contentDisposition(kind: "inline" | "attachment", fileName: string): string {
  const plain = fileName
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/[^\x20-\x7e]/gu, "_");
  const quoted = plain.replaceAll(/["\\%]/g, "_");
  // RFC 8187 allows fewer characters than encodeURIComponent.
  const encoded = encodeURIComponent(fileName.toWellFormed()).replaceAll(
    /['()*]/g,
    (each) => `%${each.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  return `${kind}; filename="${quoted}"; filename*=UTF-8''${encoded}`;
}
