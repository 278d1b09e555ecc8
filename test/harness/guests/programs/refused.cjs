/** Prints each member that a guest refuses, one a line. The arguments from the third on are the modules to search. */
const { isProxy } = require('node:util/types');

const seen = new Set();
/** The three kinds that unsupported.ts and closedList.ts make. */
const isStandIn = (value) =>
  isProxy(value) ||
  (typeof value === 'function' && /^use\d*$/.test(value.name) && Object.hasOwn(value, 'prototype')) ||
  (Object.hasOwn(Object(value), 'toJSON') && value.toJSON === undefined);
/** These proxies are imitations. */
const imitated = /^(Date|WeakRef|AbortSignal)$/;

function search(name, holder, isPrototype = false) {
  if (Object(holder) !== holder || seen.has(holder)) return;
  seen.add(holder);
  for (const [key, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(holder))) {
    if (/^(_|(constructor|arguments|caller|env|default|global|globalThis)$)/.test(key)) continue;
    let value;
    try {
      value = isPrototype ? (descriptor.value ?? descriptor.get) : holder[key];
    } catch {
      value = new Proxy({}, {});
    }
    if (isStandIn(value) && !imitated.test(key)) console.log(`${name} ${key}`);
    else if (key === 'prototype') search(name, value, true);
    else if (
      !isPrototype &&
      /^[A-Z]|^(promises|types|win32|performance|crypto|navigator|webcrypto)$/.test(key)
    )
      search(name === 'globalThis' ? key : `${name}.${key}`, value);
  }
}

search('globalThis', globalThis);
for (const name of process.argv.slice(4)) {
  const module = require(name);
  if (isProxy(module)) console.log(`${name} *`);
  else search(name, module);
}
console.log('done');
