/** The model that the form starts with. It comes from the provider's own list, so it's one that the key can use. */

/** Patterns for each provider's general model at a middle price. The capture group is the model's version. */
const families = [
  /^gpt-([\d.]+)-mini$/,
  /^(?:anthropic\/)?claude-sonnet-(\d+(?:[.-]\d\d?)?)(?:-\d{8})?$/,
  /^(?:models\/)?gemini-([\d.]+)-flash$/,
  /^mistral-medium-(latest)$/,
  /^openai\/gpt-oss-(120)b$/,
];

/** The newest model of a family that we know. Undefined if there is none, and the admin has to choose. */
export function suggestedModel<Model extends { readonly name: string }>(
  models: readonly Model[],
): Model | undefined {
  for (const family of families) {
    const versionOf = ({ name }: Model) => family.exec(name)?.[1] ?? "";
    const [newest] = models
      .filter(({ name }) => family.test(name))
      .sort((a, b) => versionOf(b).localeCompare(versionOf(a), "en", { numeric: true }));
    if (newest !== undefined) return newest;
  }
  return undefined;
}
