/** Builds elements. Strings become text nodes and never markup, so text from a history cannot inject anything. */
import { decimal } from '../data/format.ts';
import { language } from './words.ts';

type Attributes = Readonly<Record<string, string | number>>;
export type Child = Node | string;

export function byId<E extends Element = HTMLElement>(id: string): E {
  return document.querySelector(`#${id}`) as E;
}

/** For a part that not every page has. */
export function findId(id: string): HTMLElement | null {
  return document.getElementById(id);
}

export function allOf<E extends Element = HTMLElement>(selector: string): E[] {
  return [...document.querySelectorAll<E>(selector)];
}

export function boundsOf(element: Element): DOMRect {
  return element.getBoundingClientRect();
}

export function html(name: string, attributes: Attributes, ...children: readonly Child[]): HTMLElement {
  return populate(document.createElement(name), attributes, children);
}

export function svg(name: string, attributes: Attributes, ...children: readonly Child[]): SVGElement {
  return populate(document.createElementNS('http://www.w3.org/2000/svg', name), attributes, children);
}

export function rect(x: number, y: number, width: number, height: number, more: Attributes = {}): SVGElement {
  return svg('rect', { x, y, width: Math.max(width, 1), height, ...more });
}

function populate<E extends Element>(element: E, attributes: Attributes, children: readonly Child[]): E {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
}

export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}

/** Up to `count` axis ticks between two times, at round values in seconds. */
export function secondTicks(fromNs: number, toNs: number, count: number): { ns: number; text: string }[] {
  const stepMin = (toNs - fromNs) / count;
  const power = 10 ** Math.floor(Math.log10(stepMin));
  const step = ([1, 2, 5].find((factor) => factor * power >= stepMin) ?? 10) * power;
  const digits = Math.max(0, 9 - Math.floor(Math.log10(step) + 1e-9));
  const ticks = [];
  for (let at = Math.ceil(Math.max(0, fromNs) / step); at * step <= toNs; at++)
    ticks.push({ ns: at * step, text: decimal(((at * step) / 1e9).toFixed(digits), language) });
  return ticks;
}
