/** The code for formulas, images and other formatting, as one file that loads after the page. */

export { Markdown } from "../../../shared/markdown/markdown.tsx";
export { ShortText } from "../../../shared/markdown/short-text.tsx";
