/** An instructor makes, edits, presents and shares a deck. `npm run prove -- journey-deck` runs it. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { sampleImage } from "#slices/slides/fixtures.ts";
import { findings } from "./axe.ts";
import { openDemo } from "./demo.ts";

const pictures = join(import.meta.dirname, "../../tmp/journey-deck");
const press = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true }).last().click();
const drawn = (page: Page, text: string) =>
  page.locator(":is(section, .presenter-stage) > :is(div, svg) text", { hasText: text }).last().waitFor();
const problems: string[] = [];

async function look(page: Page, name: string): Promise<void> {
  for (const [width, colorScheme] of [
    [390, "dark"],
    [1280, "light"],
  ] as const) {
    await page.setViewportSize({ width, height: 860 });
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: join(pictures, `${name}-${colorScheme}.png`), animations: "disabled" });
  }
  // For a few seconds, React Aria announces a busy button that may be gone already.
  await page.locator("[data-live-announcer] [role=img]").first().waitFor({ state: "detached" });
  problems.push(...(await findings(page)).map((finding) => `${name}: ${finding}`));
}

async function make(page: Page): Promise<void> {
  await page.getByRole("link", { name: "New deck" }).waitFor();
  await look(page, "1-list");
  await page.getByRole("link", { name: "New deck" }).click();
  await page.getByLabel("Title").fill("The night sky");
  await page.getByText("A first look at the sky").click();
  await look(page, "2-new");
  await press(page, "Create outline");
  await page.getByRole("textbox", { name: "Slide 2", exact: true }).fill("What is up there");
  await look(page, "3-outline");
  await press(page, /^Write \d+ slides/);
  await page.getByRole("option", { name: /What is up there/ }).click();
  await drawn(page, "What is up there");
  await page.getByRole("progressbar").waitFor({ state: "detached" });
  await press(page, "Lock");
  await page.getByRole("img", { name: "Locked" }).waitFor();
  await look(page, "4-slides");
}

async function edit(page: Page): Promise<void> {
  const choose = async (layout: string) => {
    await press(page, /Layout/);
    await page.getByRole("option", { name: layout, exact: true }).click();
  };
  await press(page, "Add slide");
  await page.getByRole("textbox", { name: "Title" }).fill("ירחים של כוכבי לכת (Moons)");
  await choose("Chart");
  await page.getByLabel("Rows").fill("Planet\tMoons\n地球\t1\nالمريخ\t2\nNeptune\t16");
  await look(page, "5-form");
  await press(page, "Add slide");
  await drawn(page, "地球");
  await press(page, "Edit");
  await choose("Image");
  await page.locator("input[type=file]").setInputFiles(sampleImage);
  await page.getByLabel("Alt text").fill("Orion");
  await press(page, "Save");
  await page.locator("section image[href]").last().waitFor();
  await press(page, "Actions for Slide 3");
  await page.getByRole("menuitem", { name: "Undo last change" }).click();
  await drawn(page, "地球");
  const above = page.locator(".filmstrip-slide").nth(1);
  // A press in the exact center would count as a screen reader's.
  await page.getByRole("option", { name: /Moons/ }).hover({ position: { x: 40, y: 30 } });
  await page.mouse.down();
  await above.hover();
  await page.locator("[data-dragging]").waitFor();
  for (const y of [16, 12, 8]) await above.hover({ position: { x: 40, y } });
  await page.mouse.up();
  await page.getByRole("option", { name: /^2.*Moons/ }).waitFor();
  await look(page, "6-chart");
}

async function present(page: Page): Promise<void> {
  await page.getByRole("link", { name: "Present" }).click();
  await page.locator(".presenter-stage svg").click();
  await drawn(page, "What is up there");
  await page.keyboard.press("n");
  await look(page, "7-presenter");
  const [speaker] = await Promise.all([page.waitForEvent("popup"), press(page, /second window/)]);
  await drawn(speaker, "What is up there");
  await speaker.keyboard.press("End");
  await drawn(speaker, "Summary");
  await drawn(page, "Summary");
  await speaker.keyboard.press("ArrowLeft");
  await drawn(page, "✓");
  await page.keyboard.press("ArrowLeft");
  await press(page, "Show answer");
  await drawn(speaker, "✓");
  await speaker.close();
  await page.keyboard.press("f");
  await page.locator(":fullscreen").waitFor();
  await page.keyboard.press("Escape");
}

async function share(page: Page): Promise<void> {
  await press(page, "Download");
  await page.getByRole("dialog").waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Download")]);
  assert.equal(download.suggestedFilename(), "The night sky.pptx");
  await press(page, "Close");
  await press(page, "Share");
  await press(page, "Create file");
  await page.getByText(/is ready/).waitFor();
  await look(page, "8-share");
  await press(page, "Add to materials");
  await page.waitForURL(/\/materials\//);
}

test("a deck from a chapter reaches the students", async () => {
  const demo = await openDemo();
  try {
    const page = await demo.openAs("ines", `/courses/${demo.courseId}/slides`);
    page.on("pageerror", ({ message }) => problems.push(message));
    page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
    try {
      for (const step of [make, edit, present, share]) await step(page);
    } finally {
      await page.screenshot({ path: join(pictures, "last.png") });
    }
    const student = await demo.openAs("mira", new URL(page.url()).pathname);
    await student.getByRole("heading", { name: "The night sky (slides)" }).waitFor();
    assert.match(
      JSON.stringify(await demo.call("ines", "notifications.listNotifications", {})),
      /deck_written/,
    );
    assert.deepEqual(problems, []);
  } finally {
    await demo.close();
  }
});
