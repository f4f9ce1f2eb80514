// Loaded before the tests: Node runs the sources itself, without their types.
import { register } from 'node:module';

register('../../bench/strip-types.mjs', import.meta.url);
