/**
 * The script of the login page. In its own tab, it stores the browser's key and goes on to the platform. In a frame, it
 * offers a new tab, and waits for what an instructor selects there, because the platform expects that from the frame.
 */
export const loginScript = `
const form = document.forms[0];
const { nonce, key, next, selection } = form.dataset;
if (self === top) {
  localStorage.setItem("lyceum-launch-" + nonce, key);
  location.replace(next);
} else {
  form.hidden = false;
  const frame = crypto.getRandomValues(new Uint32Array(6)).join("-");
  form.elements.frame.value = frame;
  form.addEventListener("submit", async () => {
    form.hidden = true;
    document.querySelector("[role=status]").textContent = "Lyceum is open in another tab. To open it again, reload this page.";
    const url = selection + "?key=" + frame;
    for (let tries = 0; tries < 3600; tries++) {
      await new Promise((resolve) => setTimeout(resolve, 1000));
      const answer = document.hidden ? null : await fetch(url).catch(() => null);
      if (answer?.status === 200) return location.replace(url);
      if (answer?.status === 410) return;
    }
  });
}`;
