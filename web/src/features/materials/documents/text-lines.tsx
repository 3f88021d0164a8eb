/** A text file whose lines have ids such as `line=40`, so that links can point to them. */

/** Lines beyond this number are shown as one block, because more elements make the page slow. */
const linesMax = 20_000;

export function TextLines({ source, isNumbered }: { readonly source: string; readonly isNumbered: boolean }) {
  const lines = source.split(/(?<=\n)/);
  return (
    <div className="reader-text" data-numbered={isNumbered || undefined} dir={isNumbered ? "ltr" : "auto"}>
      {lines
        .slice(0, linesMax)
        .map((line, at) => ({ line, id: `line=${at + 1}` }))
        .map(({ line, id }) => (
          <div key={id} id={id}>
            {line}
          </div>
        ))}
      {lines.slice(linesMax).join("")}
    </div>
  );
}
