/** A test for the compiler: `npm run check` fails here if a mistake in a form starts to compile. */
import type { CheckboxProps, SelectProps } from "./choices.tsx";
import type { TextFieldProps } from "./fields.tsx";
import type { FieldName, formFor, limitOf, ValuesOf } from "./form-for.ts";
import type { Given } from "./submission.ts";

/** True if `Place` takes what is right, and refuses what is wrong. */
type Tells<Place, Right, Wrong> = [Right] extends [Place] ? ([Wrong] extends [Place] ? false : true) : false;
type AllTrue<Checks extends Record<string, true>> = Checks;

type Name = "courses.createCourseLink";
type Form = ReturnType<typeof formFor<Name, "label" | "role" | "usesMax">>;
type Values = ValuesOf<Form>;
type WithOwn = ValuesOf<ReturnType<typeof formFor<Name, "label", { days: "number" }>>>;

export type Checks = AllTrue<{
  operation: Tells<Parameters<typeof limitOf>[0], Name, "courses.createCuorseLink">;
  path: Tells<Parameters<typeof limitOf<Name>>[1], "label", "lable">;
  field: Tells<Parameters<Form["field"]>[0], "label", "lable">;
  nameByHand: Tells<(TextFieldProps | CheckboxProps | SelectProps<string>)["name"], FieldName, "lable">;
  value: Tells<keyof Values, "label", "lable">;
  valueWithoutField: Tells<keyof Values, "role", "courseId">;
  ownValue: Tells<keyof WithOwn, "days", "dyas">;
  number: Tells<Values["usesMax"], number | null, string>;
  choice: Tells<Values["role"], "student", "studnet">;
  restOfInput: Tells<Given<Name, Values>, { courseId: string }, { sectionId: string }>;
  ownValueNeedsOnSubmit: Tells<Given<Name, WithOwn>, never, { courseId: string }>;
}>;
