/** Opens pages in headless Chromium, from files and with their content security policy in force. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium, type Browser, type Page } from 'playwright-core';

const folders = ['/usr/bin', '/usr/local/bin', '/snap/bin'];
const executablePath = ['chromium', 'chromium-browser', 'google-chrome']
  .flatMap((name) => folders.map((folder) => join(folder, name)))
  .find((path) => existsSync(path));

export interface OpenedPage {
  readonly page: Page;
  /** Console messages and uncaught errors so far. */
  readonly consoleMessages: readonly string[];
}

type Open = (
  html: string,
  options?: { readonly width?: number; readonly height?: number; readonly link?: string },
) => Promise<OpenedPage>;

/** Call it inside `describe`. The suite shares one tab, and is skipped if Chromium is missing. */
export function pageOpener(): Open {
  let browser: Browser | undefined;
  let page: Page;
  let folder = '';
  let opened = 0;
  let consoleMessages: string[] = [];
  before(async function () {
    if (executablePath === undefined) {
      process.stderr.write('missing system package: chromium (apt-get install chromium)\n');
      this.skip();
    }
    folder = mkdtempSync(join(tmpdir(), 'ordeal-report-'));
    browser = await chromium.launch({ executablePath });
    page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    page.on('console', (message) => consoleMessages.push(message.text()));
    page.on('pageerror', (error) => consoleMessages.push(String(error.stack)));
  });
  after(async () => {
    await browser?.close();
    if (folder !== '') rmSync(folder, { recursive: true, force: true });
  });
  return async (html, { width = 1400, height = 1200, link = '' } = {}) => {
    const file = join(folder, `${opened++}.html`);
    writeFileSync(file, html);
    consoleMessages = [];
    await page.setViewportSize({ width, height });
    await page.goto(pathToFileURL(file).href + link);
    if (html.includes('id="packed"')) await page.waitForSelector('html.scripted');
    return { page, consoleMessages };
  };
}
