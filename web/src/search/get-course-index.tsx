/** Shows instructors whether search and the tutor can use a material yet. */
import type { Material } from "../contract.ts";
import { useRead } from "../data.ts";
import { Badge } from "../ui/pieces.tsx";
import { useText } from "../ui/text.ts";
import "./messages.ts";

interface Props {
  readonly material: Pick<Material, "courseId" | "materialId" | "kind">;
}

/** All materials on a page share one read. A link has no text to index. */
function useSourceState({ courseId, materialId, kind }: Props["material"]) {
  const index = useRead("search.getCourseIndex", { courseId, kind: "material" });
  return kind === "link" ? undefined : index.data?.sources.find(({ sourceId }) => sourceId === materialId);
}

/** A few words, to stand among the other facts about a material. */
export function IndexingState({ material, separator = "" }: Props & { readonly separator?: string }) {
  const text = useText();
  const source = useSourceState(material);
  if (source === undefined) return null;
  const { state, percent } = source;
  const words =
    percent === null ? text(`search.state.${state}`) : text("search.state.embedding", { percent });
  return (
    <span className="faint number">
      {separator}
      {state === "failed" ? <Badge tone="danger">{words}</Badge> : words}
    </span>
  );
}

/** What to do about a file that couldn't be read. */
export function IndexingProblem({ material }: Props) {
  const problem = useSourceState(material)?.problem ?? null;
  return problem === null ? null : <p className="soft">{problem}</p>;
}
