/** How the build and test scripts start programs. Commands never import this file: zx is a development dependency. */
import { $ as zx, type Shell } from 'zx/core';
import { shellQuote } from '../contract/shellQuote.ts';

/** zx on a POSIX shell instead of bash, because installing from git runs the build, also on images without bash. */
export const $: Shell = zx({ shell: '/bin/sh', prefix: '', quote: shellQuote, quiet: true });
