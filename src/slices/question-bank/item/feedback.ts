/** What Lyceum itself says about a typed answer. Unlike the author's feedback next to it, this is translated. */
import { textWithServerLines } from "#kernel/declare/server-text.ts";
import { translatable } from "#shared/languages.ts";
import type { MathReason } from "./parts.ts";

export const mathFeedback: Readonly<Record<MathReason | "otherCase", string>> = {
  equivalent: "",
  different: "",
  not_factored: translatable("This has the right value, but isn't fully factored."),
  not_expanded: translatable("This has the right value, but isn't fully expanded."),
  not_simplified: translatable("This has the right value, but can be simplified."),
  no_constant: translatable("The constant is missing. Add + C."),
  rounded: translatable("This is close, but isn't the exact value."),
  other_variables: translatable("This has a variable that isn't in the question."),
  unreadable: translatable("This can't be read as mathematics. Check its names, brackets and signs."),
  ambiguous: translatable("This can't be read in only one way. Check how we read it."),
  otherCase: translatable("Check your capital and small letters. They can mean different things."),
  undecided: translatable("We can't tell whether this is right in this form."),
};

export const quantityFeedback = {
  missingUnit: translatable("The unit is missing."),
  onlyNumber: translatable("Enter only the number, without a unit."),
  close: translatable("This is close. Check your rounding, or give more digits."),
  notCalculated: translatable("This repeats the question's numbers. Calculate the result."),
  unreadable: translatable("This can't be read as one number. Check the number and its unit."),
  unknownUnit: translatable("We can't tell what this unit means here. Check its spelling and its capitals."),
  ambiguous: translatable("This number can be read in two ways. Check its comma or point."),
  askedUnit: translatable("Give the answer in the unit that the question asks for."),
  wrongDimension: translatable("This unit doesn't measure what the question asks for."),
  wrongFigures: translatable("This has the right value, but not the right number of significant figures."),
};

export const feedbackField = textWithServerLines(
  [mathFeedback, quantityFeedback].flatMap((each) => Object.values(each)),
);
