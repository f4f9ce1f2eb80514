/** Reads a file's registrations with a dependency-injection container from its facts, without evaluating anything. */
import { tokenContainers, type Provision } from '../../catalog/index.ts';
import type { ObjectMember, ValueId } from '../../extract/file-facts.ts';
import { methodCalls } from '../ir/calls.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineLocalQuery } from '../query/query.ts';

/** One registration. `token` and `target` are values of `unit`. */
export interface TokenBinding {
  readonly unit: FileUnit;
  readonly token: ValueId;
  readonly target: ValueId;
  readonly provision: Provision;
}

const { tokenKey, listKey, providerKeys, bindMethods, targetMethods, registerMethod, shorthandMethods } = tokenContainers;

/** Matches the source text of every file that may contain a registration, so that other files need not be parsed. */
export const BINDING_WORDS = new RegExp(
  String.raw`\b(?:${[listKey, ...providerKeys.keys(), ...bindMethods, ...shorthandMethods.keys()].join('|')})\b`,
);

/** The registrations that name a token and a target. */
export const bindingsIn = defineLocalQuery((unit: FileUnit): readonly TokenBinding[] => {
  const providers = unit.index.objects.flatMap(({ members }) => fromProvider(unit, propertyOf(members, tokenKey), members));
  const registered = methodCalls(unit, registerMethod).flatMap(
    ({
      call: {
        arguments: [token, provider],
      },
    }) => {
      const literal = unit.value(provider?.value);
      return literal?.kind === 'object' ? fromProvider(unit, token?.value, literal.members) : [];
    },
  );
  const chained = [...targetMethods].flatMap(([name, provision]) =>
    methodCalls(unit, name).flatMap(({ call, object }) => {
      const bind = unit.callOf(object);
      if (bind === undefined || !bindMethods.includes(unit.callName(bind))) return [];
      return binding(unit, provision, bind.arguments[0]?.value, call.arguments[0]?.value);
    }),
  );
  const shorthands = [...shorthandMethods].flatMap(([name, provision]) =>
    methodCalls(unit, name).flatMap(({ call }) => {
      return binding(unit, provision, call.arguments[0]?.value, call.arguments[1]?.value);
    }),
  );
  return [...providers, ...registered, ...chained, ...shorthands];
});

/** Registrations in which each class serves as its own token: `providers: [Orders]`. */
export const selfBindingsIn = defineLocalQuery((unit: FileUnit): readonly TokenBinding[] => {
  return unit.index.objects.flatMap(({ members }) => {
    const list = unit.value(propertyOf(members, listKey));
    return list?.kind === 'array' ? list.elements.flatMap(({ value }) => binding(unit, 'instance', value, value)) : [];
  });
});

function fromProvider(unit: FileUnit, token: ValueId | undefined, members: readonly ObjectMember[]): readonly TokenBinding[] {
  if (token === undefined) return [];
  return [...providerKeys].flatMap(([key, provision]) => binding(unit, provision, token, propertyOf(members, key)));
}

function binding(unit: FileUnit, provision: Provision, token?: ValueId, target?: ValueId): readonly TokenBinding[] {
  return token === undefined || target === undefined ? [] : [{ unit, token, target, provision }];
}

function propertyOf(members: readonly ObjectMember[], key: string): ValueId | undefined {
  for (const member of members) if (member.kind === 'property' && member.key === key) return member.value;
  return undefined;
}
