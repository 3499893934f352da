// Global setup for browser tests. It looks for an installed Chromium, and falls back to unpacking
// Debian's packages into a cache directory. The result is passed to the tests in environment
// variables:
//
// - QUORATE_CHROMIUM is the path to the browser.
// - QUORATE_CHROMIUM_ENV is a JSON object of environment variables that the browser needs.
// - QUORATE_CHROMIUM_MISSING explains why no browser is available, if that's the case.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  cacheFolder,
  execute,
  findInstalled,
  provideFile,
  provideProgram,
} from "./debian-package.ts";

/** Headless Chromium and a basic set of fonts. */
const headlessShell = {
  program: "chromium-headless-shell",
  path: "usr/lib/chromium/chromium-headless-shell",
  packages: ["chromium-headless-shell", "fonts-dejavu-core"],
};
/**
 * Without a Chinese font, characters render as narrow boxes, which would hide any overflow caused
 * by the real text.
 */
const chineseFont = {
  path: "usr/share/fonts/truetype/wqy/wqy-microhei.ttc",
  packages: ["fonts-wqy-microhei"],
};
/** Common executable names for a full Chromium or Chrome installation. */
const browsers = ["chromium", "chromium-browser", "google-chrome-stable", "google-chrome"];

/** A browser's path and any extra environment variables it needs. */
type Chromium = { readonly path: string; readonly env: Readonly<Record<string, string>> };

const STARTS_WITHIN_MS = 30_000;

/**
 * Called by Vitest before any tests run. The test processes inherit the environment variables set
 * here.
 */
export async function setup(): Promise<void> {
  try {
    const { path, env } = await withChineseFont(await findChromium());
    process.env["QUORATE_CHROMIUM"] = path;
    process.env["QUORATE_CHROMIUM_ENV"] = JSON.stringify(env);
  } catch (cause) {
    const reason =
      "no browser is available. Install Chromium (Debian: apt-get install chromium), or set " +
      "CHROMIUM to the path of its executable";
    if (process.env["CI"] === "true") throw new Error(reason, { cause });
    process.env["QUORATE_CHROMIUM_MISSING"] = reason;
  }
}

/**
 * Returns the browser specified by CHROMIUM, falling back to an installed browser and then to
 * Debian's package. Rejects if the chosen browser doesn't start.
 */
export async function findChromium(): Promise<Chromium> {
  const named = process.env["CHROMIUM"];
  if (named !== undefined && named !== "") return started({ path: named, env: {} });
  for (const program of browsers) {
    const path = await findInstalled(program);
    if (path === undefined) continue;
    // Check that it really starts, because some systems ship a stub that only prints installation
    // instructions.
    const installed = await started({ path, env: {} }).catch(() => undefined);
    if (installed !== undefined) return installed;
  }
  const cache = cacheFolder("chromium");
  const { path, libraries } = await provideProgram(headlessShell, cache);
  if (libraries === "") return started({ path, env: {} });
  return started({
    path,
    env: { LD_LIBRARY_PATH: libraries, FONTCONFIG_FILE: await writeFontSettings(cache) },
  });
}

/**
 * Makes a Chinese font available to the browser. Systems without apt-get have to provide their own.
 */
async function withChineseFont({ path, env }: Chromium): Promise<Chromium> {
  if ((await findInstalled("apt-get")) === undefined) return { path, env };
  const cache = cacheFolder("chinese-font");
  await provideFile(chineseFont, cache);
  const earlier = `<include>${env["FONTCONFIG_FILE"] ?? "/etc/fonts/fonts.conf"}</include>`;
  return { path, env: { ...env, FONTCONFIG_FILE: await writeFontSettings(cache, earlier) } };
}

async function started(chromium: Chromium): Promise<Chromium> {
  await execute(chromium.path, ["--version"], {
    env: { ...process.env, ...chromium.env },
    timeout: STARTS_WITHIN_MS,
  });
  return chromium;
}

/**
 * Writes a fontconfig file and returns its path. Minimal systems don't come with fonts or a font
 * configuration.
 */
async function writeFontSettings(cache: string, earlier = ""): Promise<string> {
  const file = join(cache, "fonts.conf");
  const folders = ["/usr/share/fonts", join(cache, "usr/share/fonts")].map(
    (folder) => `<dir>${folder}</dir>`,
  );
  const cacheDir = `<cachedir>${join(cache, "var/cache/fontconfig")}</cachedir>`;
  const settings = earlier + folders.join("") + cacheDir;
  await writeFile(file, `<?xml version="1.0"?><fontconfig>${settings}</fontconfig>\n`);
  return file;
}
