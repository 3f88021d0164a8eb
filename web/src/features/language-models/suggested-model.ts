/** The model that the form starts with. It comes from the provider's own list, so it's one that the key can use. */

interface Listed {
  readonly name: string;
  readonly prices: { readonly output: number } | null;
  readonly isRetired: boolean;
}

/** A general model is named by its maker, its version and one word, which changes with each generation. */
const general =
  /^(?:anthropic\/|models\/)?(?:gpt|claude|gemini|mistral)-(?:[a-z]+-)?(\d\d?(?:[.-]\d\d?)?)(?:-[a-z]+)?(?:-\d{8})?$/;
/** In US dollars for a million output tokens. */
const price = { min: 2, usual: 10, max: 15 };

/** The newest general model at a middle price. Undefined if there is none, and the admin has to choose. */
export function suggestedModel<Model extends Listed>(models: readonly Model[]): Model | undefined {
  const current = models.filter(({ isRetired }) => !isRetired);
  const versionOf = ({ name }: Model) => general.exec(name)?.[1]?.replace("-", ".") ?? "";
  const priceOf = ({ prices }: Model) => prices?.output ?? 0;
  const [newest] = current
    .filter((model) => versionOf(model) !== "" && priceOf(model) >= price.min && priceOf(model) <= price.max)
    .sort(
      (a, b) =>
        versionOf(b).localeCompare(versionOf(a), "en", { numeric: true }) ||
        Math.abs(priceOf(a) - price.usual) - Math.abs(priceOf(b) - price.usual),
    );
  // Groq only has open models.
  return newest ?? current.find(({ name }) => name === "openai/gpt-oss-120b");
}
