/** The code for formulas, images and other formatting, as one file that loads after the page. */
export { ShortText } from "../../items/short-text.tsx";
export { Markdown } from "../../materials/pages/markdown.tsx";
