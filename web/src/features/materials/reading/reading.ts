/** Saves how far people have read, now and then and when they leave. */
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { command } from "../../../client/client.ts";
import type { Material } from "../../../client/contract.ts";

const keptEveryMs = 4_000;

export interface ReadingKeeper {
  /** Call this with the current page, or the second of a recording. */
  readonly at: (place: number) => void;
  readonly finished: () => void;
}

/** If saving fails, the next save makes up for it, so people see no error. */
export function useReading(about: {
  readonly materialId: string;
  readonly revision: number;
  readonly isKept: boolean;
}): ReadingKeeper {
  const { materialId, revision, isKept } = about;
  const queries = useQueryClient();
  const state = useRef({ place: null as number | null, finished: false, told: "" });
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);

  const keeper = useRef({
    tell: async () => {},
    soon: () => {
      timer.current ??= setTimeout(() => {
        timer.current = undefined;
        void keeper.current.tell();
      }, keptEveryMs);
    },
  });
  keeper.current.tell = async () => {
    const { place, finished, told } = state.current;
    const now = `${place} ${finished}`;
    if (!isKept || told === now) return;
    state.current.told = now;
    // Update the cache now, because people may reopen the material before a live update brings their new reading position.
    queries.setQueryData<Material>(["materials.getMaterial", { materialId }], (material) =>
      material?.myReading && place !== null
        ? { ...material, myReading: { ...material.myReading, place } }
        : undefined,
    );
    try {
      await command("materials.recordReading", { materialId, revision, place, finished });
      if (finished) await queries.invalidateQueries({ queryKey: ["materials.getMaterial"] });
      await queries.invalidateQueries({ queryKey: ["materials.getCourseContents"], refetchType: "none" });
    } catch {
      state.current.told = "";
    }
  };

  useEffect(() => {
    const { current } = keeper;
    void current.tell();
    // A tab that is closed, or a phone that is put away, doesn't unmount anything.
    const onHidden = () => void current.tell();
    document.addEventListener("visibilitychange", onHidden);
    return () => {
      document.removeEventListener("visibilitychange", onHidden);
      clearTimeout(timer.current);
      timer.current = undefined;
      void current.tell();
    };
  }, []);

  return {
    at: (place) => {
      state.current.place = place;
      keeper.current.soon();
    },
    finished: () => {
      if (state.current.finished) return;
      state.current.finished = true;
      void keeper.current.tell();
    },
  };
}
