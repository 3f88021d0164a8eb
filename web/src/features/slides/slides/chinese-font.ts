/** Loaded when a slide first has Chinese text. */
import "@fontsource-variable/noto-sans-sc/wght.css";
