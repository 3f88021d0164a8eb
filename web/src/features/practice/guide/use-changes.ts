/** The changes to the study guide that need no dialog. Each says what it did, and offers to undo it. */
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";

export type Review = ReadOutput<"practice.getGuideReview">;
export type Topic = Review["topics"][number];
export type Term = Topic["terms"][number];
export type Waiting = Review["waiting"][number] | ReadOutput<"practice.listCardDrafts">["drafts"][number];
export type Changes = ReturnType<typeof useChanges>;

/** As many as the server takes in one call. */
const termsAtOnce = 100;

/** Whether students get it. */
export const isIncluded = ({ status, isDropped }: Term): boolean => status !== "suggested" && !isDropped;

function announce(change: Promise<unknown>, message: string, undo?: () => Promise<unknown>): void {
  const complain = (error: unknown) => toast(reasonOf(error));
  change.then(() => toast(message, undo && (() => void undo().catch(complain))), complain);
}

export function useChanges() {
  const { courseId } = useCourse();
  const setRule = useCommand("practice.setRule");
  const approveTerms = useCommand("practice.approveTerms");
  const dismissReports = useCommand("practice.dismissReports");
  const setRemoved = useCommand("skills.setSkillRemoved");
  const mergeSkill = useCommand("skills.mergeSkill");
  const reviewDraft = useCommand("practice.reviewCardDraft");
  const excludeAll = async (subjectIds: string[], rule: "excluded" | null) =>
    subjectIds.length > 0 && setRule.run({ courseId, kind: "extract", subjectIds, rule });
  const exclude = (id: string, rule: "excluded" | null) => excludeAll([id], rule);
  async function decideDrafts(cards: readonly Waiting[], isAccepted: boolean) {
    for (const card of cards)
      if ("draftId" in card) await reviewDraft.run({ courseId, draftId: card.draftId, isAccepted });
  }
  const restore = (skillId: string) => () => setRemoved.run({ skillId, isRemoved: false });
  async function approve(ids: readonly string[], isApproved = true) {
    for (let start = 0; start < ids.length; start += termsAtOnce)
      await approveTerms.run({ courseId, termIds: ids.slice(start, start + termsAtOnce), isApproved });
  }
  return {
    approve: (terms: readonly Term[]) =>
      announce(approve(terms.map(({ termId }) => termId)), text("guide.approved")),
    /** A kept draft is deleted and becomes the instructor's own term, so that can't be undone. */
    keep(cards: readonly Waiting[]) {
      const ids = cards.flatMap((card) => ("termId" in card ? card.termId : []));
      announce(
        approve(ids).then(() => decideDrafts(cards, true)),
        text("guide.kept", { count: cards.length }),
        ids.length === cards.length ? () => approve(ids, false) : undefined,
      );
    },
    /** A card that students already get only loses its question. A dropped draft is deleted, so that can't be undone. */
    dropWaiting(cards: readonly Waiting[]) {
      const ids = cards.flatMap((card) =>
        "termId" in card
          ? card.status === "suggested"
            ? card.termId
            : (card.question?.questionId ?? [])
          : [],
      );
      announce(
        excludeAll(ids, "excluded").then(() => decideDrafts(cards, false)),
        text("guide.dropped"),
        ids.length === cards.length ? () => excludeAll(ids, null) : undefined,
      );
    },
    include: ({ termId }: Term) =>
      announce(
        exclude(termId, null).then(() => approve([termId])),
        text("guide.included"),
        () => exclude(termId, "excluded"),
      ),
    drop: (id: string) => announce(exclude(id, "excluded"), text("guide.dropped"), () => exclude(id, null)),
    setTopicRule: ({ skillId, rule: before }: Topic, rule: "pinned" | "excluded" | null) => {
      const set = (to: Topic["rule"]) =>
        setRule.run({ courseId, kind: "skill", subjectIds: [skillId], rule: to });
      announce(set(rule), text(`guide.ruled.${rule ?? "none"}`), () => set(before));
    },
    dismiss: (subjectId: string) =>
      announce(dismissReports.run({ courseId, subjectId }), text("guide.dismissed")),
    dropTopic: (skillId: string) =>
      announce(setRemoved.run({ skillId, isRemoved: true }), text("guide.dropped"), restore(skillId)),
    merge: (skillId: string, into: Topic) =>
      announce(
        mergeSkill.run({ skillId, intoId: into.skillId }),
        text("guide.merged", { title: into.title }),
        restore(skillId),
      ),
  };
}
