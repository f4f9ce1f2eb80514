// Loaded before the unit tests: Node runs the sources itself, without their types, and with the compiler that is shipped.
import { register } from 'node:module';

register('../../bench/strip-types.mjs', import.meta.url);
register('./shipped-compiler.mjs', import.meta.url);
