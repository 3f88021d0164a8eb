/** One table of examples for the editor, uploaded files, websites and course imports. */

const docs = (text: string, style = "") =>
  `<span style="font-weight:400;vertical-align:baseline;white-space:pre-wrap;${style}">${text}</span>`;
const raised = (text: string) => docs(`<span style="font-size:0.6em;vertical-align:super">${text}</span>`);
const wordItem = (label: string, text: string) =>
  `<p style='mso-list:l0 level1 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>${label}<span>&nbsp; </span></span><![endif]>${text}<o:p></o:p></p>`;
const annotated = `<math><semantics><mi>x</mi><annotation encoding="application/x-tex">\\bar{x}</annotation></semantics></math>`;
const lines = (write: (line: string, at: number) => string) =>
  ["for mark in marks:", "    depth += mark"].map(write).join("");
const code = (language = "") => `\`\`\`${language}\n${lines((line) => `${line}\n`)}\`\`\``;

/** The examples. With the loss `text`, every way of converting must report it. With `looks`, only a course import does. */
const rows: readonly (readonly [name: string, html: string, markdown: string, loss?: "text" | "looks"])[] = [
  ["an exponent from Docs", `<p>${docs("10")}${raised("6")}${docs(" spores")}</p>`, "10⁶ spores"],
  ["an exponent in two runs", `<p>10${raised("−")}${raised("3")} g of CO<sub>2</sub></p>`, "10⁻³ g of CO₂"],
  [
    "bold and struck text from Docs",
    `<b style="font-weight:normal"><p>Bring ${docs("boots", "font-weight:700")} on ${docs("Monday", "text-decoration:line-through")}</p></b>`,
    "Bring **boots** on ~~Monday~~",
  ],
  ["a symbol font", '<p>5 <span style="font-family:Symbol">m</span>g</p>', "5 μg"],
  [
    "letters from Word",
    `${wordItem("a)", "Weigh")}${wordItem("b)", "Dry")}<p>See part b).</p>${wordItem("c)", "Cool")}`,
    "- a) Weigh\n- b) Dry\nSee part b).\n- c) Cool",
  ],
  [
    "numbers that go on",
    `${wordItem("1.", "Weigh")}<p>Wait.</p>${wordItem("2.", "Dry")}`,
    "1. Weigh\nWait.\n2. Dry",
  ],
  [
    "letters from Docs",
    '<ol start="2"><li style="list-style-type:upper-alpha"><p>Dry</p></li></ol>',
    "- B. Dry",
  ],
  [
    "Roman numerals that count down",
    '<ol type="i" reversed><li>Dry</li><li>Weigh</li></ol>',
    "- ii. Dry\n- i. Weigh",
  ],
  [
    "a warning box",
    '<aside class="callout"><p><b>Warning</b></p><p>Stay on the path.</p></aside>',
    "**Warning**\nStay on the path.",
  ],
  [
    "an alert and a remark",
    '<div role="alert">Wear boots.</div><div class="remark"><p>Peat burns.</p></div>',
    "Wear boots.\nPeat burns.",
  ],
  [
    "TeX from Quarto",
    '<p>Take <span class="math inline">\\(\\bar{d}_i\\)</span> here.</p>',
    "Take $\\bar{d}_i$ here.",
  ],
  ["TeX on its own line", '<div class="math">\\[a &lt; b\\]</div>', "$$a < b$$"],
  [
    "TeX with a comment and dollar signs",
    "<p>\\[1 % one\n\\text{ if $A$}\\]</p>",
    "\\[ 1 \\text{ if $A$} \\]",
  ],
  [
    "an equation from Sphinx",
    "<p>\\[\\begin{split}\\begin{align}a\\end{align}\\end{split}\\]</p>",
    "$$\\begin{align}a\\end{align}$$",
  ],
  ["TeX with a line break", "<p>\\[a = 1<br>+ b\\]</p>", "$$a = 1 + b$$"],
  [
    "TeX in several runs",
    `<p>${docs("Take \\(x")}${docs("_1\\) or \\(y")}\\) here</p>`,
    "Take $x_1$ or $y$ here",
  ],
  ["a repeating decimal", '<p>0.<span style="text-decoration:overline">3</span></p>', "0.3\u0305", "looks"],
  [
    "a bar in MathML",
    '<p><math><menclose notation="top"><mi>x</mi></menclose></math></p>',
    "$\\overset{¯}{x}$",
    "looks",
  ],
  [
    "a binomial coefficient",
    '<p><math><mo>(</mo><mfrac linethickness="0px"><mi>n</mi><mi>k</mi></mfrac><mo>)</mo></math></p>',
    "$({n\\atop k})$",
  ],
  ["a raised paragraph", '<div style="vertical-align:super"><p>10 moss</p></div>', "10 moss"],
  ["code that wraps in a sentence", "<p>Run <code>git\ncommit</code> now.</p>", "Run `git commit` now."],
  ["TeX in code", "<p>Type <code>\\(x\\)</code></p>", "Type `\\(x\\)`"],
  ["KaTeX", `<p><span class="katex">${annotated}<span class="katex-html">xˉ</span></span></p>`, "$\\bar{x}$"],
  [
    "a formula from Wikipedia",
    `<p><span class="mwe-math-element"><span style="display:none">${annotated}</span><img src="x.svg"></span></p>`,
    "$\\bar{x}$",
  ],
  ["MathJax 2", '<p><span class="MathJax">x2</span><script type="math/tex">x^2</script></p>', "$x^2$"],
  [
    "a formula from Canvas",
    '<p><img class="equation_image" data-equation-content="A \\cap B"></p>',
    "$A \\cap B$",
  ],
  ["MathML", "<p><math><mfrac><mn>1</mn><mi>n</mi></mfrac></math></p>", "$\\frac{1}{n}$"],
  [
    "an element for each line of code",
    `<pre><code>${lines((line) => `<div>${line}</div>`)}</code></pre>`,
    code(),
  ],
  [
    "code with line numbers",
    `<pre class="language-python">${lines((line, at) => `<span class="line"><span class="linenos">${at + 1}</span>${line}</span>\n`)}</pre>`,
    code("python"),
  ],
  [
    "line numbers in a table",
    `<table><tr><td class="linenos"><pre>1\n2</pre></td><td><pre>${lines((line) => `${line}<br>`)}</pre></td></tr></table>`,
    code(),
  ],
  ["code from Docs", lines((line) => `<p>${docs(line, "font-family:'Courier New'")}</p>`), code()],
  ["a list of terms", "<dl><dt>Peat</dt><dd>Wet <q>soil</q></dd></dl>", "Peat\nWet “soil”"],
  [
    "merged cells",
    '<table><tr><th>Soil</th><th>pH</th></tr><tr><td rowspan="2">Peat</td><td>3</td></tr><tr><td>4</td></tr></table>',
    "| Soil | pH |\n|---|---|\n| Peat | 3 |\n| Peat | 4 |",
    "looks",
  ],
  [
    "a collapsed solution",
    "<details><summary>Solution</summary><p>Four meters.</p></details>",
    "Solution",
    "text",
  ],
  [
    "a solution for each part",
    [..."abc"].map((part) => `<details><summary>Solution (${part})</summary>Four.</details>`).join(""),
    "Solution (a)\nSolution (b)\nSolution (c)",
    "text",
  ],
  [
    "a solution behind a button",
    '<p><button data-toggle="collapse" data-target="#key">Lösung</button></p><div id="key" class="collapse">Vier Meter.</div>',
    "Lösung",
    "text",
  ],
  [
    "a solution from Sphinx",
    '<div class="dropdown admonition"><p class="admonition-title">Solution</p><p>Four meters.</p></div>',
    "Solution",
    "text",
  ],
  [
    "a checklist",
    '<ul><li><input type="checkbox" checked> Boots</li><li><input type="checkbox"> Spade</li></ul>',
    "- ☒ Boots\n- ☐ Spade",
  ],
  [
    "a collapsed answer in an FAQ",
    "<details><summary>Is it wet?</summary>Yes.</details>",
    "Is it wet?\nYes.",
    "looks",
  ],
  [
    "two languages",
    '<p><span lang="en" class="multilang">Bogs</span> <span lang="fr" class="multilang">Tourbières</span></p>',
    "Bogs / Tourbières",
    "looks",
  ],
  ["two languages in braces", "<p>{mlang en}Bogs{mlang}{mlang de}Moore{mlang}</p>", "Bogs / Moore", "looks"],
];

export const examples = rows.map(([name, html, markdown, loss]) => ({
  name,
  html,
  markdown,
  loss,
}));

/** Markdown without the spaces and empty lines in which its writers differ. */
export const tidied = (markdown: string): string =>
  markdown
    .replaceAll(/\n\s*\n/g, "\n")
    .replaceAll(/^(-|\d\.) +/gm, "$1 ")
    .replaceAll(" --- ", "---")
    .trim();
