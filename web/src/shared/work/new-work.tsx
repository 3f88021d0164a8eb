/** Opens what creates one kind of work: the first form, with the other kinds of its entry, or else its own dialog. */
import type { ComponentType } from "react";
import { useRead } from "../../client/data.ts";
import { labelOf } from "../../ui/text.ts";
import type { NewWorkProps } from "../feature.ts";
import { newWork, newWorkIn } from "../features.ts";
import { lazyPart } from "../lazy-part.ts";
import { FirstForm, type FirstFormProps } from "./first-form.tsx";

type Props = NewWorkProps & Pick<FirstFormProps, "moduleId">;
type NewWork = (typeof newWork)[number];

/** The entry of the New menu that a kind belongs to. A kind under "More" is an entry of its own, and shares its form with no other. */
const entryOf = ({ name, under }: NewWork) => (under === undefined || under === "more" ? name : under);

async function loadFirstForm(work: NewWork): Promise<ComponentType<Props>> {
  const entry = entryOf(work);
  const loading = newWork.flatMap((each) =>
    "fills" in each && entryOf(each) === entry ? each.fills().then((kind) => [each.name, kind] as const) : [],
  );
  const all = await Promise.all(loading);
  return function NewInFirstForm(props) {
    const course = useRead("courses.getCourse", { courseId: props.courseId }).data;
    const allowed = course === undefined ? [] : newWorkIn(course).map(({ name }) => name);
    return (
      <FirstForm
        {...props}
        entry={{ name: entry, label: labelOf(`new.${entry}`) }}
        kinds={new Map(all.filter(([name]) => allowed.includes(name)))}
        first={work.name}
      />
    );
  };
}

function formOf(work: NewWork): ComponentType<Props> {
  return lazyPart("fills" in work ? () => loadFirstForm(work) : work.opens);
}

const forms = new Map(newWork.map((work) => [work.name, formOf(work)]));

/** `name` is one of those under `newWork` in a `feature.ts`. */
export function NewWorkDialog({ name, ...props }: Props & { readonly name: string }) {
  const Form = forms.get(name);
  return Form && <Form {...props} />;
}
