import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { documentOf } from '../../reports/page/document.ts';
import { dark, light, type Theme } from '../../reports/page/palette.ts';

const parameters = { seed: 20260101, numRuns: 200 };

describe('a document', () => {
  it('allows its style by SHA-256 hash, and embeds its data as base64', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme', maxLength: 400 }), (text) => {
        const hash = createHash('sha256').update(text).digest('base64');
        assert(documentOf({ title: '', body: '', style: text }).includes(`style-src 'sha256-${hash}'`));
      }),
      parameters,
    );
    await fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        const html = documentOf({
          title: '',
          body: '',
          packed: bytes,
        });
        assert(html.includes(`id="packed">${Buffer.from(bytes).toString('base64')}</script>`));
      }),
      parameters,
    );
  });
});

describe('the palette', () => {
  const luminance = (color: string): number => {
    const channels = [1, 3, 5].map((at) => parseInt(color.slice(at, at + 2), 16) / 255);
    const [r = 0, g = 0, b = 0] = channels.map((c) =>
      c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4,
    );
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  };
  const contrast = (a: string, b: string): number => {
    const [dim = 0, bright = 0] = [luminance(a), luminance(b)].sort((x, y) => x - y);
    return (bright + 0.05) / (dim + 0.05);
  };

  for (const [name, theme] of Object.entries({ light, dark } as Readonly<Record<string, Theme>>)) {
    it(`has enough contrast for text in the ${name} theme`, () => {
      for (const ground of [theme.panel, theme.ground])
        for (const text of ['ink', 'muted', 'good', 'bad', 'undecided', 'link'] as const)
          assert.ok(contrast(theme[text], ground) >= 4.5, `${text} on ${ground}`);
      for (const verdict of ['good', 'bad', 'undecided'] as const)
        assert.ok(contrast(theme.onVerdict, theme[verdict]) >= 4.5, verdict);
    });

    it(`has enough contrast for marks in the ${name} theme`, () => {
      for (const mark of ['ok', 'fail', 'info'] as const)
        assert.ok(contrast(theme[mark], theme.panel) >= 3, mark);
    });
  }
});
