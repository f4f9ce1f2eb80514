/** The name under which a dependency is injected. */
import { injectedFieldAt, type Program, type Ref } from '../../link/values/index.ts';

/** `ORDERS` for `this.orders`, declared as `@Inject(ORDERS) private orders`. */
export function injectedName(program: Program, { unit, id }: Ref): string | undefined {
  const token = injectedFieldAt({ unit, id })?.decorators.find((call) => unit.callName(call).toLowerCase() === 'inject')?.arguments[0];
  return token && tokenName(program, { unit, id: token.value });
}

/** The text of a token, or else its identifier. */
export function tokenName(program: Program, ref: Ref): string | undefined {
  const value = program.evaluate(ref);
  return value.is === 'constant' ? String(value.value) : ref.unit.identifier(ref.id);
}
