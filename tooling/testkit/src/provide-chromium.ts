// The global setup for tests in a real browser. It finds Chromium, or unpacks Debian's packages
// into a cache folder. Tests read the result from the environment:
//
// - QUORATE_CHROMIUM is the path of the browser.
// - QUORATE_CHROMIUM_ENV has the variables that the browser needs, as JSON.
// - QUORATE_CHROMIUM_MISSING has the reason if there is no browser.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  cacheFolder,
  execute,
  findInstalled,
  provideFile,
  provideProgram,
} from "./debian-package.ts";

/** Headless Chromium, and fonts for it. */
const headlessShell = {
  program: "chromium-headless-shell",
  path: "usr/lib/chromium/chromium-headless-shell",
  packages: ["chromium-headless-shell", "fonts-dejavu-core"],
};
/** Without it, Chinese text is drawn as narrow boxes, which fit where the real text would not. */
const chineseFont = {
  path: "usr/share/fonts/truetype/wqy/wqy-microhei.ttc",
  packages: ["fonts-wqy-microhei"],
};
/** The names under which systems install a complete browser. */
const browsers = ["chromium", "chromium-browser", "google-chrome-stable", "google-chrome"];

/** The path of a browser, and the additional environment variables that it needs. */
type Chromium = { readonly path: string; readonly env: Readonly<Record<string, string>> };

const STARTS_WITHIN_MS = 30_000;

/**
 * Vitest calls this before the first test. The processes that run the tests inherit the variables
 * that it sets.
 */
export async function setup(): Promise<void> {
  try {
    const { path, env } = await withChineseFont(await findChromium());
    process.env["QUORATE_CHROMIUM"] = path;
    process.env["QUORATE_CHROMIUM_ENV"] = JSON.stringify(env);
  } catch (cause) {
    const reason =
      "there is no browser to test in. Install Chromium (Debian: apt-get install chromium), " +
      "or set CHROMIUM to the path of its program";
    if (process.env["CI"] === "true") throw new Error(reason, { cause });
    process.env["QUORATE_CHROMIUM_MISSING"] = reason;
  }
}

/**
 * Returns the browser that CHROMIUM names, or else an installed browser, or else Debian's. Rejects
 * if that browser does not start.
 */
export async function findChromium(): Promise<Chromium> {
  const named = process.env["CHROMIUM"];
  if (named !== undefined && named !== "") return started({ path: named, env: {} });
  for (const program of browsers) {
    const path = await findInstalled(program);
    if (path === undefined) continue;
    // On some systems, a program with this name only prints how to install a browser.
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

/** Adds the font to those of the browser. A system without apt-get needs a font of its own. */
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
 * Writes a configuration for fontconfig, and returns its path. A minimal system has neither fonts
 * nor such a configuration.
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
