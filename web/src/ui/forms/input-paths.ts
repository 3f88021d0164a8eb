/** The types behind `formFor`: which fields an input has, and which values they give. */

/** Such as `title` or `poll.options`. A path leads through lists without an index. */
export type PathIn<Input> = Input extends readonly (infer Item)[]
  ? PathIn<Item> | "length"
  : Input extends object
    ? { [Key in keyof Input & string]: Key | `${Key}.${PathIn<Input[Key]> & string}` }[keyof Input & string]
    : never;

type At<Input, Path> = Input extends readonly (infer Item)[]
  ? At<Item, Path>
  : Path extends `${infer Key}.${infer Rest}`
    ? At<NonNullable<Input[Key & keyof Input]>, Rest>
    : Input[Path & keyof Input];

type LastPart<Path> = Path extends `${string}.${infer Rest}` ? LastPart<Rest> : Path;

/** The values of these fields by name. What is optional in the input is optional here. */
export type ValuesAt<Input, Paths> = {
  [Path in Paths & string as undefined extends At<Input, Path> ? never : LastPart<Path>]: At<Input, Path>;
} & {
  [Path in Paths & string as undefined extends At<Input, Path> ? LastPart<Path> : never]?: Exclude<
    At<Input, Path>,
    undefined
  >;
};

interface ValueByKind {
  text: string;
  number: number;
  boolean: boolean;
  list: string[];
}

export type OwnKinds = Readonly<Record<string, keyof ValueByKind>>;
export type OwnValues<Own extends OwnKinds> = { [Name in keyof Own]: ValueByKind[Own[Name]] };
