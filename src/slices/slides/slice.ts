/** Everything that belongs to the slides slice. */

import type { Slice } from "#kernel/declare/slice.ts";
import { slidesContributions, slidesThings } from "./contributions.ts";
import { slidesLife } from "./course-life.ts";
import { slidesParts } from "./course-parts.ts";
import { createDeck } from "./deck/create-deck.ts";
import { draftDeck } from "./deck/draft-deck.ts";
import { getDeck } from "./deck/get-deck.ts";
import { listDecks } from "./deck/list-decks.ts";
import { purgeJob, removeDeck } from "./deck/remove-deck.ts";
import { stopWriting } from "./deck/stop-writing.ts";
import { updateDeck } from "./deck/update-deck.ts";
import { writeSlides } from "./deck/write-slides.ts";
import { outlineJob, slidesJob } from "./deck/writing-jobs.ts";
import { downloadDeck } from "./exports/download-deck.ts";
import { exportDeck } from "./exports/export-deck.ts";
import { exportJob } from "./exports/export-job.ts";
import { getDeckExport } from "./exports/get-deck-export.ts";
import { addDeckImage } from "./images/add-deck-image.ts";
import { downloadDeckImage } from "./images/download-deck-image.ts";
import { migrations } from "./migrations.ts";
import { addSlide } from "./slides/add-slide.ts";
import { drawSlides } from "./slides/draw-slides.ts";
import { lockSlide } from "./slides/lock-slide.ts";
import { moveSlide } from "./slides/move-slide.ts";
import { regenerateSlides } from "./slides/regenerate-slides.ts";
import { removeSlide } from "./slides/remove-slide.ts";
import { updateSlide } from "./slides/update-slide.ts";
import { slidesTables } from "./tables.ts";
import { slidesTrial } from "./trial.ts";

export const slidesSlice = {
  name: "slides",
  grpcService: "SlidesService",
  uses: ["assistants", "identity", "courses", "materials", "search", "language-models", "question-bank"],
  summary: "Slide decks from materials, an outline or a prompt.",
  operations: [
    createDeck,
    draftDeck,
    listDecks,
    getDeck,
    updateDeck,
    writeSlides,
    stopWriting,
    removeDeck,
    drawSlides,
    addSlide,
    updateSlide,
    moveSlide,
    lockSlide,
    regenerateSlides,
    removeSlide,
    addDeckImage,
    downloadDeckImage,
    exportDeck,
    getDeckExport,
    downloadDeck,
  ],
  migrations,
  withinSections: [
    {
      reason: "Slides, without work from students.",
      only: [
        createDeck,
        draftDeck,
        listDecks,
        getDeck,
        updateDeck,
        writeSlides,
        stopWriting,
        removeDeck,
        drawSlides,
        addSlide,
        updateSlide,
        moveSlide,
        lockSlide,
        regenerateSlides,
        removeSlide,
        addDeckImage,
        downloadDeckImage,
        exportDeck,
        getDeckExport,
        downloadDeck,
      ],
    },
  ],
  tables: slidesTables,
  jobs: [outlineJob, slidesJob, exportJob, purgeJob],
  things: slidesThings,
  course: slidesLife,
  contributes: [...slidesContributions, slidesTrial, slidesParts],
} as const satisfies Slice;
