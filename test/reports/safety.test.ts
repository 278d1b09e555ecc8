/** A page must stay safe, whatever text nodes and users put into it. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { renderReport } from '../../reports/report.tsx';
import { attacks, hostileRun } from './hostileRun.ts';
import { decoded, scriptsOf } from './outline.ts';
import { syntheticRun } from './syntheticRun.ts';

describe('a page with hostile text', () => {
  const html = renderReport(hostileRun());
  const outside = html.replace(/<style>[^]*?<\/style>/, '').replace(/<script[^]*?<\/script>/g, '');

  it('has no injected elements or attributes', () => {
    const elements = new Set(
      [...outside.matchAll(/<([a-z][\w-]*)/gi)].map(([, name = '']) => name.toLowerCase()),
    );
    for (const element of ['script', 'img', 'iframe', 'object', 'base', 'form', 'foreignobject'])
      assert.ok(!elements.has(element), `<${element}> got through`);
    assert.deepEqual(
      [...outside.replace(/="[^"]*"/g, '=""').matchAll(/<[a-z][^<>]*\s(on\w+|srcdoc|style)=/gi)].map(
        ([match]) => match,
      ),
      [],
    );
  });

  it('shows every attack as text', () => {
    const text = decoded(outside);
    for (const attack of attacks.slice(0, 6)) assert.ok(text.includes(attack), attack);
  });

  it('escapes invisible characters, bidirectional controls and lone surrogates', () => {
    // The page's own markup contains line feeds.
    const hidden = html.replaceAll('\n', '').match(/.{0,40}[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/u);
    assert.equal(hidden, null);
    for (const escape of [
      '\\u{2028}',
      '\\u{2029}',
      '\\u{202e}',
      '\\u{200f}',
      '\\u{d800}',
      '\\u{dc00}',
      '\\u{0}',
      '\\u{1b}',
    ])
      assert.ok(html.includes(escape), escape);
  });

  it('truncates long values and says how much is missing', () => {
    assert.match(html, /x{60}… \(\+49\d\d\)/);
    assert.ok(!html.includes('x'.repeat(4001)));
    assert.ok(html.length < 400_000);
  });

  it('has exactly its two script elements, one of them data', () => {
    const scripts = scriptsOf(html);
    assert.deepEqual(
      scripts.map(({ attributes }) => attributes),
      [' type="application/octet-stream" id="packed"', ''],
    );
    assert.match(scripts[0]?.text ?? '-', /^[A-Za-z0-9+/=]*$/);
  });
});

describe('the content security policy', () => {
  const html = renderReport(
    syntheticRun({ seed: 1, operations: 300, seconds: 10, faults: true, staleRead: false }),
  );
  const [, policy = ''] = /<meta http-equiv="Content-Security-Policy" content="([^"]*)">/.exec(html) ?? [];
  const hashOf = (text: string): string => `sha256-${createHash('sha256').update(text).digest('base64')}`;

  it('comes before everything that it governs', () => {
    assert.ok(html.indexOf('Content-Security-Policy') < html.indexOf('<style>'));
    assert.ok(html.indexOf('Content-Security-Policy') < html.indexOf('<script'));
  });

  it('allows nothing but the one script and the one style sheet of the page', () => {
    const script = scriptsOf(html).find(({ attributes }) => attributes === '')?.text ?? '';
    const [, style = ''] = /<style>([^]*?)<\/style>/.exec(html) ?? [];
    assert.equal(
      policy,
      `default-src 'none'; style-src '${hashOf(style)}'; script-src '${hashOf(script)}'; img-src data:; base-uri 'none'; form-action 'none'`,
    );
  });

  it('has nothing to block, because the page contains no network URLs', () => {
    const addresses = [...html.matchAll(/(?:src|href|action|url\()\s*=?\s*["']?([^"'\s>)]*)/gi)].map(
      ([, address = '']) => address,
    );
    assert.deepEqual(
      addresses.filter((address) => /^(?:[a-z]+:)?\/\//i.test(address) || /^(?!data:)[a-z]+:/i.test(address)),
      [],
    );
  });
});
