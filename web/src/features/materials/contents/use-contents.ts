/** Everything in a course, in the order of its outline. */
import { useMemo } from "react";
import { usePages, useRead } from "../../../client/data.ts";
import { contentsPaging } from "../../../shared/course/contents-paging.ts";
import { places } from "../../../shared/links/place-link.tsx";
import { useWhole } from "../../../shared/use-whole.ts";
import { type ContentsItem, contentsOf } from "./contents-order.ts";

export type Contents = NonNullable<ReturnType<typeof useContents>["data"]>;

/** A result for `Loaded`. It has data from the first page on, and `isComplete` once all pages have arrived. */
export function useContents(courseId: string, { live = true } = {}) {
  const outline = useRead("courses.getOutline", { courseId });
  const activities = useRead("materials.listActivities", { courseId });
  const materials = usePages("materials.getCourseContents", { courseId, ...contentsPaging }, { live });
  const placed = usePages("materials.listPlacedAssignments", { courseId });
  useWhole(materials);
  useWhole(placed);
  const isComplete = !materials.hasNextPage && !placed.hasNextPage;
  const data = useMemo(() => {
    if (!outline.data || !activities.data || !materials.data || !placed.data) return undefined;
    const allMaterials = materials.data.pages.flatMap((page) => page.items);
    const placements = new Map(
      placed.data.pages.flatMap((page) => page.items).map((each) => [each.assignmentId, each]),
    );
    const parts = contentsOf(outline.data, [
      ...allMaterials.map(
        (material): ContentsItem => ({
          id: material.materialId,
          kind: "material",
          moduleId: material.moduleId,
          order: material.order,
          title: material.title,
          path: places.material(courseId, material.materialId),
          isPublished: material.state === "published",
          canPublish: true,
          material,
        }),
      ),
      ...activities.data.items.flatMap(({ id, kind, title, path, isDraft, canBeDraft }): ContentsItem[] => {
        const placement = placements.get(id);
        if (placement === undefined) return [];
        const { moduleId, order } = placement;
        return [
          {
            id,
            kind,
            moduleId,
            order,
            title,
            path,
            isPublished: !isDraft,
            canPublish: canBeDraft,
            material: null,
          },
        ];
      }),
    ]);
    const groups = parts.flatMap((part) => part.groups);
    return {
      outline: outline.data,
      parts,
      groups,
      items: groups.flatMap((group) => group.items),
      materials: allMaterials,
      unplacedActivities: activities.data.items.filter(({ id }) => !placements.has(id)),
      isComplete,
      isLong: materials.data.pages[0]?.nextCursor !== null,
    };
  }, [courseId, outline.data, activities.data, materials.data, placed.data, isComplete]);
  const failed = [outline, activities, materials, placed].filter(({ error }) => error !== null);
  return {
    data,
    error: failed[0]?.error ?? null,
    refetch: () => Promise.all(failed.map(({ refetch }) => refetch())),
  };
}
