/** The shell for build and test scripts. Commands must not import this file: zx is a development dependency. */
import { $ as zx, type Shell } from 'zx/core';
import { shellQuote } from '../text/shellQuote.ts';

/** zx with a POSIX shell instead of bash, because installing from git runs the build, even on images without bash. */
export const $: Shell = zx({ shell: '/bin/sh', prefix: '', quote: shellQuote, quiet: true });
