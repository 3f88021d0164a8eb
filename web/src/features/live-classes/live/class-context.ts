/** What all parts of the classroom share. */
import { createContext, useContext } from "react";
import type { RoomClient } from "../../../client/rooms/room-client.ts";
import type { BoardStore } from "../board/board-store.ts";
import type { ClassRoom, LiveClass } from "../classes.ts";
import type { useCall } from "../media/use-call.ts";

export type Send = RoomClient<"live-classes.class">["send"];

export interface InClass {
  readonly liveClass: LiveClass;
  readonly personId: string;
  readonly view: ClassRoom["view"];
  readonly me: ClassRoom["me"];
  /** Sends a message to the room. If it's refused, a toast says why. */
  readonly send: Send;
  readonly call: ReturnType<typeof useCall>;
  readonly board: BoardStore;
}

export const ClassContext = createContext<InClass | null>(null);

/** Only works inside `Classroom`. */
export function useClass(): InClass {
  const inClass = useContext(ClassContext);
  if (inClass === null) throw new Error("useClass is for the parts of Classroom");
  return inClass;
}
