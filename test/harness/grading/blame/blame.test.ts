/** Both directions: what the machine prevented is withheld, and what is broken on every machine is not. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { outsideCauseOf, type Circumstances } from '../../../../harness/grading/blame/blame.ts';
import { diskFull } from '../../../../harness/grading/blame/causes.ts';
import { FailedProgram } from '../../../../harness/grading/blame/failedProgram.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import type { Ending } from '../../../../harness/contract/processFailure.ts';

interface Failure extends Circumstances {
  readonly files: Readonly<Record<string, string>>;
  readonly printed: string;
  readonly ending?: Ending;
  readonly run?: readonly [string, ...string[]];
  /** If present, the build failed. */
  readonly build?: readonly [string, ...string[]];
}

const node = ['node', 'node.mjs'] as const;
const make = ['sh', 'build.sh'] as const;
const noModule = (name: string): string => `ModuleNotFoundError: No module named '${name}'`;
const noPackage = (name: string): string => `Error: Cannot find package '${name}' imported from node.mjs`;
const noName = (name: string, module: string): string =>
  `ImportError: cannot import name '${name}' from '${module}'`;
const noGem = (name: string): string =>
  `node.rb:1:in 'require': cannot load such file -- ${name} (LoadError)`;
const noFile = (name: string): string => `FileNotFoundError: [Errno 2] No such file or directory: '${name}'`;
const ruby = ['env', 'ruby', 'node.rb'] as const;
const noSpace = 'OSError: [Errno 28] No space left on device';
const declared = { 'requirements.txt': 'absent-helpers>=1' };

const withheld: readonly (readonly [what: string, cause: string, Failure])[] = [
  [
    'a kill from outside, whatever was logged',
    'disturbance',
    { files: {}, printed: 'invalid syntax', ending: { kind: 'signal', signal: 'SIGKILL' } },
  ],
  [
    "a stack of Maven's with the name of a student's file",
    'build',
    {
      files: { 'Launcher.java': '' },
      build: make,
      printed: '    at org.codehaus.plexus.Launcher.main (Launcher.java:348)',
    },
  ],
  [
    'a script that only the description names',
    'description',
    { files: { 'server.py': '' }, printed: "python3: can't open file 'node.py'", isDescribed: true },
  ],
  [
    'a folder that only the description names',
    'description',
    { files: {}, printed: "sh: 1: cd: can't cd to src", isDescribed: true },
  ],
  ['a kill under a shell', 'disturbance', { files: {}, printed: '', ending: { kind: 'exit', code: 137 } }],
  ['a broken interpreter', 'machine', { files: {}, printed: '', ending: { kind: 'no-interpreter' } }],
  [
    'a build that takes too long',
    'build',
    { files: {}, build: make, printed: '', ending: { kind: 'overdue' } },
  ],
  [
    'a build that only claims a limit',
    'build',
    { files: {}, build: make, printed: 'it was killed for nothing' },
  ],
  [
    'a declared module',
    'missing absent_helpers',
    { files: { ...declared, 'node.py': 'import absent_helpers' }, printed: noModule('absent_helpers') },
  ],
  [
    'a declared module whose absence the program handles',
    'missing absent-helpers',
    {
      files: { ...declared, 'node.py': 'try:\n  import absent_helpers\nexcept: exit(1)' },
      printed: '',
    },
  ],
  [
    'a module that is declared for some versions',
    'missing absent',
    {
      files: { 'requirements.txt': 'absent==1 ; python_version >= "3.8"', 'node.py': 'import absent' },
      printed: noModule('absent'),
    },
  ],
  [
    'a module that is declared under another name',
    'missing absent-helpers',
    { files: { ...declared, 'node.py': 'import ah4' }, printed: noModule('ah4') },
  ],
  [
    'a declared module beside a build',
    'missing absent_helpers',
    { files: { ...declared, 'node.py': '' }, build: make, printed: noModule('absent_helpers') },
  ],
  [
    'a common module that is not declared',
    'import flask',
    {
      files: { 'node.py': 'from flask import Flask' },
      run: ['./venv/bin/python', 'node.py'],
      printed: noModule('flask'),
    },
  ],
  [
    'a part of Python',
    'missing _absent',
    {
      files: { 'node.py': 'import sqlite3' },
      printed: `File "/usr/lib/python3.11/sqlite3/dbapi2.py", line 27\n${noModule('_absent')}`,
    },
  ],
  [
    'a module that only the sandbox lacks',
    'machine',
    { files: { 'node.py': 'import json' }, printed: `import json\n${noModule('json')}` },
  ],
  [
    'an npm package',
    'missing absent',
    { files: { 'node.mjs': "import 'absent';" }, run: node, printed: noPackage('absent') },
  ],
  [
    'a tool',
    'missing absent-tool',
    { files: { 'absent-tool.conf': '' }, printed: 'sh: 1: absent-tool: not found' },
  ],
  [
    'a tool in a script without an extension',
    'missing absent-tool',
    { files: { run: '' }, run: ['./run'], printed: './run: line 2: absent-tool: command not found' },
  ],
  [
    'a tool that a script names by its path',
    'missing /usr/bin/absent3.12',
    { files: {}, printed: './run.sh: 2: exec: /usr/bin/absent3.12: not found' },
  ],
  [
    'the interpreter of a script',
    'missing /absent/ruby',
    {
      files: { 'run.sh': '#!/absent/ruby\n' },
      run: ['./run.sh'],
      printed: 'bwrap: execvp ./run.sh: No such file or directory',
    },
  ],
  [
    'a header',
    'missing absent/ssl.h',
    {
      files: { 'node.c': '#include <absent/ssl.h>' },
      build: make,
      printed: 'node.c:1:10: fatal error: absent/ssl.h: No such file or directory',
    },
  ],
  [
    'a library',
    'missing libabsent.so.3',
    { files: {}, printed: './node: error while loading shared libraries: libabsent.so.3: cannot open' },
  ],
  [
    'a download',
    'network',
    {
      files: { 'main.go': '' },
      build: make,
      printed: 'main.go:5:2: Get "https://proxy.example/x.zip": dial tcp: lookup',
    },
  ],
  [
    'a build that blames nothing',
    'build',
    {
      files: { Makefile: 'all:' },
      build: make,
      printed: 'license server is down\nmake: *** [Makefile:2: all] Error 1',
    },
  ],
  [
    'a full disk on the first attempt',
    'disk',
    { files: { 'node.py': noSpace }, printed: noSpace, hadSpace: true },
  ],
  ['a disk with little space', 'disk', { files: {}, printed: noSpace, isRepeatable: true }],
  ['a limit', 'limit', { files: {}, printed: 'OSError: Too many open files', isRepeatable: true }],
  [
    'anything, if the machine fails its probe',
    'disk /out',
    { files: {}, printed: 'invalid syntax', machineFault: diskFull('/out') },
  ],
  [
    'a module that is a package or a forgotten file',
    'import helpers',
    { files: { 'node.py': 'import helpers' }, printed: `import helpers\n${noModule('helpers')}` },
  ],
  [
    'a module, after a routine line of log',
    'import helpers',
    {
      files: { 'node.py': 'import helpers' },
      printed: `state.json: not found\nTraceback (most recent call last):\n${noModule('helpers')}`,
    },
  ],
  [
    'a module that resembles a file in use',
    'import absents',
    { files: { 'node.py': 'import absent, absents', 'absent.py': '' }, printed: noModule('absents') },
  ],
  [
    'a module that a file of its name wraps',
    'import absent',
    {
      files: { 'node.py': 'import db.absent', 'db/absent.py': 'import absent' },
      printed: noModule('absent'),
    },
  ],
  [
    'a module whose name is only part of a declared one',
    'import ip',
    {
      files: { 'requirements.txt': 'pip ; os_name == "posix"', 'node.py': 'import ip' },
      printed: noModule('ip'),
    },
  ],
  [
    'an unknown part of a declared package that is installed',
    'import json.absent',
    {
      files: { 'requirements.txt': 'json ; os_name == "posix"', 'node.py': 'import json.absent' },
      printed: noModule('json.absent'),
    },
  ],
  [
    'a name of a later Python',
    'import typing.override',
    {
      files: { 'node.py': 'from typing import override' },
      printed: `File "node.py", line 1\n${noName('override', 'typing')}`,
    },
  ],
  [
    'a gem',
    'import webrick',
    { files: { 'node.rb': "require 'webrick'" }, run: ruby, printed: noGem('webrick') },
  ],
  [
    'a command of the build that was killed',
    'build',
    {
      files: { 'build.sh': 'go build || exit 1' },
      build: make,
      printed: 'build.sh: line 1:    12 Killed                  go build',
    },
  ],
  [
    'a command that failed under a build script',
    'build',
    {
      files: { 'build.py': '' },
      build: make,
      printed:
        'File "build.py", line 2, in <module>\nsubprocess.CalledProcessError: Command died with <Signals.SIGKILL: 9>.',
    },
  ],
  [
    'a function of a later Python',
    'import itertools.batched',
    {
      files: { 'node.py': 'import itertools' },
      printed: "AttributeError: module 'itertools' has no attribute 'batched'",
    },
  ],
  [
    'a tool that Python starts',
    'missing absent-tool',
    { files: {}, printed: `raise child_exception_type(errno_num)\n${noFile('absent-tool')}` },
  ],
  [
    'a Java library',
    'import com.google.gson',
    {
      files: { 'Main.java': '' },
      build: make,
      printed: 'Main.java:1: error: package com.google.gson does not exist',
    },
  ],
];

const broken: readonly (readonly [what: string, Failure])[] = [
  ['a claim to have been killed', { files: {}, printed: 'n1 was killed by SIGKILL' }],
  ["words that resemble Ordeal's", { files: {}, printed: 'store did not start: no journal' }],
  ['a syntax error in a described program', { files: {}, printed: 'invalid syntax', isDescribed: true }],
  ['a segmentation fault', { files: {}, printed: '', ending: { kind: 'signal', signal: 'SIGSEGV' } }],
  ['a limit of the sandbox', { files: {}, build: make, printed: '', ending: { kind: 'limit' } }],
  [
    'source that does not compile',
    { files: {}, build: make, printed: '?', ending: { kind: 'not-compiled' } },
  ],
  [
    'a syntax error, whatever is declared',
    {
      files: { ...declared, 'node.py': 'import absent_helpers\ndef (' },
      printed: 'File "node.py", line 2\nSyntaxError: invalid syntax',
    },
  ],
  ['an exit, if what is missing is not used', { files: { ...declared, 'node.py': 'exit(1)' }, printed: '' }],
  [
    'a misspelled part of a module',
    { files: { 'node.py': 'import http.servr' }, printed: `import http.servr\n${noModule('http.servr')}` },
  ],
  [
    'a forgotten file',
    { files: { 'node.mjs': '' }, run: node, printed: "Error: Cannot find module '/runs/copy/helpers.mjs'" },
  ],
  [
    'a forgotten ./',
    {
      files: { 'node.mjs': "import 'helpers';", 'helpers.js': '' },
      run: node,
      printed: noPackage('helpers'),
    },
  ],
  [
    'a forgotten script',
    { files: {}, run: ['./run.sh'], printed: 'bwrap: execvp ./run.sh: No such file or directory' },
  ],
  [
    'a forgotten header',
    {
      files: { 'node.c': '#include "store.h"' },
      build: make,
      printed: 'node.c:1:10: fatal error: store.h: No such file or directory',
    },
  ],
  [
    'a forgotten Makefile',
    { files: {}, build: make, printed: 'make: *** No targets specified and no makefile found.  Stop.' },
  ],
  [
    'a compile error',
    { files: { 'src/node.c': '' }, build: make, printed: "src/node.c:3:1: error: expected ';'" },
  ],
  [
    'a build that gives up by itself',
    { files: { 'build.sh': 'echo not done yet; exit 1' }, build: make, printed: 'not done yet' },
  ],
  [
    'a claim to lack a module that is installed',
    { files: { 'node.py': 'import json' }, printed: noModule('json') },
  ],
  [
    'a claim to lack a module that it does not import',
    { files: { 'node.py': '' }, printed: noModule('absent') },
  ],
  [
    'a claim to lack a package that it does not import',
    { files: { 'node.mjs': '' }, run: node, printed: noPackage('absent') },
  ],
  ['a claim to lack a tool that is installed', { files: {}, printed: 'sh: 1: env: not found' }],
  ['a claim to lack a path that exists', { files: {}, printed: 'sh: 1: /bin/sh: not found' }],
  [
    'a file that its script does not find',
    { files: {}, printed: './run: 2: /runs/copy/bin/node: not found' },
  ],
  [
    'a repeated claim that an empty disk is full',
    { files: {}, printed: noSpace, isRepeatable: true, hadSpace: true },
  ],
  [
    'a repeated claim from its own code',
    {
      files: { 'node.py': 'exit("Too many open files")' },
      printed: 'Too many open files',
      isRepeatable: true,
    },
  ],
  [
    'a misspelled file',
    { files: { 'node.py': 'import helpers', 'helper.py': '' }, printed: noModule('helpers') },
  ],
  [
    'a module in another folder',
    { files: { 'node.py': 'import helpers', 'lib/helpers.py': '' }, printed: noModule('helpers') },
  ],
  [
    'a forgotten file of its own package',
    {
      files: { 'node.py': 'import app', 'app/__init__.py': 'from .store import Store' },
      printed: noModule('app.store'),
    },
  ],
  [
    'a module of Python 2',
    { files: { 'node.py': 'import BaseHTTPServer' }, printed: noModule('BaseHTTPServer') },
  ],
  [
    'a misspelled part of a declared package',
    {
      files: { 'requirements.txt': 'json ; os_name == "posix"', 'node.py': 'import json.decodr' },
      printed: noModule('json.decodr'),
    },
  ],
  [
    'a misspelled name of a standard module',
    {
      files: { 'node.py': 'from http.server import HTTPSevrer' },
      printed: noName('HTTPSevrer', 'http.server'),
    },
  ],
  [
    'a name that its own module lacks',
    { files: { 'node.py': 'from store import Log', 'store.py': '' }, printed: noName('Log', 'store') },
  ],
  [
    'a forgotten Ruby file',
    { files: { 'node.rb': "require_relative 'store'" }, run: ruby, printed: noGem('/runs/copy/store') },
  ],
  [
    'a Ruby file that is required like a gem',
    { files: { 'node.rb': "require 'store'", 'store.rb': '' }, run: ruby, printed: noGem('store') },
  ],
  [
    'a mistake in its build script',
    { files: { 'build.sh': 'fi' }, build: make, printed: 'build.sh: 1: Syntax error: "fi" unexpected' },
  ],
  [
    'a folder that its build script does not find',
    { files: { 'build.sh': 'cd src' }, build: make, printed: "build.sh: 1: cd: can't cd to src" },
  ],
  [
    'a compile error under a build script',
    {
      files: { 'build.py': '', 'main.go': '' },
      build: make,
      printed: './main.go:5:2: undefined: x\nFile "build.py", line 2\nsubprocess.CalledProcessError: Command',
    },
  ],
  [
    'a compile error, if it runs a path that the build would create',
    {
      files: { 'node.c': '' },
      build: make,
      run: ['/absent/built/node'],
      printed: "node.c:3:1: error: expected ';'",
    },
  ],
  [
    'a name that the Python of the course lacks',
    {
      files: { 'node.py': 'from typing import override' },
      printed: noName('override', 'typing'),
      tools: [{ name: 'python', version: '3.11.2', description: '', isStated: true }],
    },
  ],
  ['a file that Python does not find', { files: {}, printed: noFile('peers') }],
  [
    'a misspelled function',
    {
      files: { 'node.py': 'import json' },
      printed: "AttributeError: module 'json' has no attribute 'laods'",
    },
  ],
  [
    'a misspelled package of Java',
    {
      files: { 'Main.java': '' },
      build: make,
      printed: 'Main.java:1: error: package java.utils does not exist',
    },
  ],
];

describe('the blame for a failed build or start', () => {
  const folder = temporaryFolder();

  function causeOf({
    files,
    printed,
    run = ['python3', 'node.py'],
    build,
    ending = { kind: 'exit', code: 1 },
    ...rest
  }: Failure): string | undefined {
    const own = mkdtempSync(join(folder(), 'program-'));
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(dirname(join(own, file)), { recursive: true });
      writeFileSync(join(own, file), text);
    }
    const program = new FailedProgram(own, { run, ...(build && { build }) });
    const found = outsideCauseOf(
      { stage: build === undefined ? 'start' : 'build', ending, output: printed },
      { program, ...rest },
    );
    return found && Object.values(found.cause).join(' ');
  }

  it("is not the student's for an error of a package that is pinned to another release", () => {
    mkdirSync(join(folder(), 'webby-3.1.4.dist-info'));
    writeFileSync(join(folder(), 'webby-3.1.4.dist-info/METADATA'), 'Name: webby\nVersion: 3.1.4\n');
    const causeWith = (pin: string, type: string): string | undefined =>
      causeOf({
        files: { 'requirements.txt': pin },
        printed: `AttributeError: '${type}' object has no attribute 'first'`,
      });
    const saved = process.env;
    process.env = { ...saved, PYTHONPATH: folder() };
    try {
      assert.equal(causeWith('webby==2.0.1', 'Webby'), 'import webby 2.0');
      assert.equal(causeWith('webby==3.1.0', 'Webby'), undefined);
      assert.equal(causeWith('webby==2.0.1', 'Log'), undefined);
    } finally {
      process.env = saved;
    }
  });

  for (const [what, cause, failure] of withheld)
    it(`is not the student's for ${what}`, () => assert.equal(causeOf(failure), cause));

  for (const [what, failure] of broken)
    it(`is the student's for ${what}`, () => assert.equal(causeOf(failure), undefined));
});
