/** Prints the public names of this Node.js: `node:module`, `globalThis.name`, `owner.member` and `.member`. */
const { builtinModules, isBuiltin } = require('node:module');

/** An error does not name the owner of these members. Those of other owners, such as `send`, are too common to tell. */
const unnamed = /^(Array|ArrayBuffer|DataView|Iterator|Map|Set|String|Uint8Array|crypto|fs)$/;
const names = [];

/** @param {string} owner */
function addMembers(owner, value) {
  for (const name of Object.getOwnPropertyNames(value ?? {})) {
    names.push(`${owner}.${name}`);
    if (unnamed.test(owner)) names.push(`.${name}`);
  }
}

for (const name of Object.getOwnPropertyNames(globalThis)) {
  names.push(`globalThis.${name}`);
  // Reading a lower-case global, such as localStorage, can throw.
  if (!/^[A-Z]/.test(name)) continue;
  addMembers(name, globalThis[name]);
  addMembers(name, Object.getOwnPropertyDescriptor(globalThis[name] ?? {}, 'prototype')?.value);
}
// Iterators are older than the global of that name.
names.push('Iterator.next');
// Before Node.js 24, the list lacks the modules that need their prefix.
const modules = [
  ...builtinModules,
  ...['node:sea', 'node:sqlite', 'node:test', 'node:test/reporters'].filter(isBuiltin),
];
for (const name of modules.map((one) => one.replace('node:', ''))) {
  if (name.startsWith('_') || name === 'constants') continue;
  names.push(`node:${name}`);
  addMembers(name, require(`node:${name}`));
}
process.stdout.write(names.join('\n'));
