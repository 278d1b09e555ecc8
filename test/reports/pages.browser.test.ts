/** What every page must do: lead with its answer, be accessible, and speak one language. */
import assert from 'node:assert/strict';
import axe from 'axe-core';
import type { Page } from 'playwright-core';
import { nodeId } from '../../harness/base/ids.ts';
import type { Session } from '../../harness/campaign/session/session.ts';
import { encodeSession } from '../../harness/playground/link.ts';
import { playgroundPage } from '../../harness/playground/page.ts';
import { Playground } from '../../harness/playground/playground.ts';
import { defaultSetup, withOptions } from '../../harness/playground/setupChoices.ts';
import { renderBench } from '../../reports/bench/report.tsx';
import { quorumBench } from './bench/syntheticBench.ts';
import { pageOpener } from './chromium.ts';
import { pageNames, samplePages, type SamplePages } from './samplePages.ts';
import { itDeeper, itLong, itLongUnless } from '../depth.ts';

const unfold = `document.querySelectorAll('details').forEach((fold) => { fold.open = true; })`;

/** The theme changes only colours, so the dark one needs only their rules. */
async function seriousViolations(page: Page): Promise<string[]> {
  const found: string[] = [];
  await page.evaluate(axe.source);
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    const options = {
      resultTypes: ['violations'],
      ...(colorScheme === 'dark' && { runOnly: ['color-contrast', 'link-in-text-block'] }),
    };
    const violations = await page.evaluate<axe.Result[]>(
      `axe.run(${JSON.stringify(options)}).then((all) => all.violations)`,
    );
    for (const { id, impact, nodes } of violations)
      if (impact === 'serious' || impact === 'critical')
        found.push(`${colorScheme} ${id}: ${nodes[0]?.html}`);
  }
  return found;
}

async function assertAccessible(page: Page, isDeep: boolean): Promise<void> {
  // Unfolding only adds elements, so only a further test checks the folded page.
  if (isDeep) assert.deepEqual(await seriousViolations(page), []);
  await page.evaluate(unfold);
  assert.deepEqual(await seriousViolations(page), []);
}

/** All that a person or a screen reader gets, apart from commands, the nodes' output, and the fields of messages and states. */
const allTexts = `[...document.querySelectorAll(':not(script, style, code, :not(.problem) > pre, .fields *)')].flatMap((element) => [
  ...[...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.data),
  ...['title', 'aria-label', 'placeholder'].map((name) => element.getAttribute(name) ?? ''),
  ...Object.values(JSON.parse(element.dataset.words ?? '{}')),
])`;

/** Whole words only, since names such as read-your-writes are not translated. */
const englishWord =
  /(?<![^\s(])(the|an|of|and|or|is|are|was|were|not|to|in|on|at|by|for|from|with|that|after|every|read|write|sell|term|process|operations?|violations?|step|heartbeat|stale|oversold)(?![^\s,.;)])/i;

/** An operation's error is in the node's own words. */
const nodeError = /\b[45]\d\d [a-z].*/;

async function englishIn(page: Page): Promise<string[]> {
  const texts = new Set(await page.evaluate<string[]>(allTexts));
  return [...texts].filter(
    (text) => text.trim().includes(' ') && englishWord.test(text.replace(nodeError, '')),
  );
}

describe('every page', function () {
  this.timeout(180_000);
  const open = pageOpener();
  // Spanish is the longer language, so what fits in it also fits in English.
  let pages: SamplePages;
  before(async () => {
    pages = await samplePages('es');
  });

  for (const name of pageNames) {
    itDeeper(
      `has no serious violation of accessibility: ${name}`,
      async (isDeep) => assertAccessible((await open(pages[name])).page, isDeep),
      itLongUnless(['run', 'class'].includes(name)),
    );

    it(`has no English sentence in Spanish: ${name}`, async () => {
      const { page, consoleMessages } = await open(pages[name]);
      assert.equal(await page.getAttribute('html', 'lang'), 'es');
      assert.deepEqual(await englishIn(page), []);
      assert.deepEqual(consoleMessages, []);
    });
  }

  itDeeper(
    'has no serious violation of accessibility: bench',
    async (isDeep) => assertAccessible((await open(renderBench(quorumBench(1, [3]), {}))).page, isDeep),
    itLong,
  );

  it('would be caught with faint text, or with English in a tooltip', async () => {
    const { page } = await open(
      '<html lang="es"><title>x</title><p style="color:#ccc" title="Show the log">hola</p>',
    );
    assert.match((await seriousViolations(page)).join(), /light color-contrast/);
    assert.deepEqual(await englishIn(page), ['Show the log']);
  });

  it('has its answer on the first screen of a laptop and of a phone', async () => {
    const answers = [
      ['run', '.lanes'],
      ['shrunk', '.lanes'],
      ['check', '.lanes'],
      ['submission', '.lanes'],
      ['class', '.matrix'],
    ] as const;
    for (const screen of [
      { width: 1280, height: 720 },
      { width: 390, height: 844 },
    ])
      for (const [name, selector] of answers) {
        const { page } = await open(pages[name], screen);
        const box = await page.locator(`${selector}:visible`).first().boundingBox();
        assert.ok(box && box.y + box.height <= screen.height, `${name} at ${screen.width}`);
        assert.equal(await page.evaluate('document.documentElement.scrollWidth'), screen.width, name);
      }
  });

  it('unfolds what a link leads to, and everything while it is printed', async () => {
    const { page } = await open(pages.run, { link: '#violation-1' });
    const unfolded = () =>
      page.evaluate<string>(
        `[...document.querySelectorAll('.panel:has(>[open])')].map(({ id }) => id).join()`,
      );
    assert.equal(await unfolded(), 'violations');
    await page.click('nav [href="#checks"]');
    await page.waitForSelector('#checks table');
    await page.click('#counterexample a');
    await page.waitForSelector('#clients .blamed');
    await page.evaluate(
      `addEventListener('beforeprint', () => { window.folded = document.querySelectorAll('details:not([open])').length; })`,
    );
    await page.pdf({ pageRanges: '1' });
    assert.equal(await page.evaluate('window.folded'), 0);
    assert.equal(await unfolded(), 'violations,history,checks');
  });

  it("prints the folded parts of a student's page", async () => {
    const { page } = await open(pages.submission);
    const isShown = `document.querySelector('#environment table').checkVisibility()`;
    const onScreen = await page.evaluate(isShown);
    await page.emulateMedia({ media: 'print' });
    const inPrint = await page.evaluate(isShown);
    await page.emulateMedia({ media: null });
    assert.deepEqual([onScreen, inPrint], [false, true]);
  });

  describe('of the playground', () => {
    let html = '';
    before(async () => {
      html = await playgroundPage('es');
    });

    async function opened(link: string): Promise<Page> {
      await (await open('')).page.emulateMedia({ reducedMotion: 'reduce' });
      const { page } = await open(html, { link });
      await page.waitForSelector('.cluster');
      return page;
    }

    itDeeper(
      'is accessible and Spanish with the options of a planted bug',
      async (isDeep) => {
        const page = await opened('');
        await page.getByLabel('Error introducido', { exact: true }).selectOption('votes-twice');
        await page.click('.setup button');
        assert.equal(await page.getAttribute('html', 'lang'), 'es');
        assert.deepEqual(await englishIn(page), []);
        await assertAccessible(page, isDeep);
      },
      itLong,
    );

    for (const lesson of ['stale-read', 'figure-8'])
      itDeeper(
        `is accessible and Spanish up to a violation: ${lesson}`,
        async (isDeep) => {
          const page = await opened(`#lesson=${lesson}`);
          while ((await page.locator('.verdict.invalid').count()) === 0) {
            await page.getByRole('button', { name: 'Siguiente', exact: true }).click();
            assert.deepEqual(await englishIn(page), []);
          }
          assert.match(await page.innerText('.states'), /x=\dt\d/);
          await assertAccessible(page, isDeep);
        },
        itLongUnless(lesson === 'stale-read'),
      );

    it('explains overselling in Spanish', async () => {
      const page = await opened(`#session=${await encodeSession(oversold())}`);
      await page.waitForSelector('.verdict.invalid');
      assert.match(await page.innerText('.verdict h2'), /el límite de existencias/);
      assert.deepEqual(await englishIn(page), []);
    });
  });
});

/** Two nodes that cannot reach each other sell the same stock. */
function oversold(): Session {
  const setup = {
    ...withOptions(defaultSetup('crdt'), { type: 'pn-counter' }),
    workload: 'inventory',
    guarantee: 'never-oversold',
  };
  const playground = new Playground({ setup });
  playground.act({ kind: 'write', node: nodeId(1), key: 'x' });
  playground.play(playground.nowUs + 500_000);
  playground.act(playground.linksAround('cut', [nodeId(1)]));
  for (let sale = 0; sale < 30; sale++) {
    playground.act({ kind: 'remove', node: nodeId(1 + (sale % 2)), key: 'x' });
    playground.play(playground.nowUs + 50_000);
  }
  return playground.session;
}
