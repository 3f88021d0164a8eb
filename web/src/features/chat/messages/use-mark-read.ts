/** Tells the school how far people have read a room. */
import { useEffect, useRef } from "react";
import { command } from "../../../client/client.ts";
import type { RoomDetails } from "../chat-room.tsx";

/** In a large course, every message would otherwise cause hundreds of writes. Leaving the room never waits. */
const pauseMs = { course: 20_000, group: 3_000, direct: 1_000 } as const;

/** `seenSeq` is the latest message on the screen, and `readSeq` is what the school knew when the room was opened. */
export function useMarkRead({ room: { roomId, kind } }: RoomDetails, seenSeq: number, readSeq: number): void {
  const progress = useRef({ seenSeq: 0, markedSeq: 0, markedAt: Number.NEGATIVE_INFINITY });

  useEffect(() => {
    const flush = () => mark(roomId, progress.current);
    document.addEventListener("visibilitychange", flush);
    return () => {
      document.removeEventListener("visibilitychange", flush);
      flush();
    };
  }, [roomId]);

  useEffect(() => {
    if (kind === "embedded" || seenSeq <= readSeq) return;
    progress.current.seenSeq = seenSeq;
    const waitMs = progress.current.markedAt + pauseMs[kind] - performance.now();
    const timer = setTimeout(() => mark(roomId, progress.current), Math.max(0, waitMs));
    return () => clearTimeout(timer);
  }, [roomId, kind, seenSeq, readSeq]);
}

function mark(roomId: string, progress: { seenSeq: number; markedSeq: number; markedAt: number }): void {
  if (progress.seenSeq <= progress.markedSeq) return;
  progress.markedSeq = progress.seenSeq;
  progress.markedAt = performance.now();
  // If this fails, as it does in an archived course, the messages just stay unread.
  command("chat.markRoomRead", { roomId, seq: progress.seenSeq }).catch(() => {});
}
