/** Finds the class or schema of the model that a call is made on, and the calls that configure it. */
import { search } from '../../../link/dataflow/index.ts';
import { classAround, fieldParameter, methodCalls, rootOf } from '../../../link/ir/index.ts';
import {
  argument,
  argumentRef,
  fieldsOf,
  possibleValuesOf,
  type Abstract,
  type CallRef,
  type LibraryValue,
  type Program,
} from '../../../link/values/index.ts';

export type ModelClass = Extract<Abstract, { is: 'class' }>;

/** `Card` for `Card.findOne()`, and for `this.cards.findOne()` if that is a `Repository<Card>` or has `@InjectModel(Card.name)`. */
export function modelClassOf(program: Program, { unit, call, frame }: CallRef): ModelClass | undefined {
  const receiver = unit.receiverId(call);
  if (receiver === undefined) return undefined;
  const owner = unit.class(classAround(unit, call.function));
  const field = owner?.fields.find(({ name }) => name === unit.identifier(receiver));
  const parameter = fieldParameter(unit, owner, field);
  const tokens = (parameter?.decorators ?? [])
    .flatMap((id) => unit.callOf(id)?.arguments ?? [])
    .map(({ value }) => rootOf(unit.facts, value));
  return [...tokens, ...(field?.type?.arguments[0]?.references ?? []), receiver]
    .map((id) => program.evaluate({ unit, id, frame }))
    .find((value) => value.is === 'class');
}

/** The primary key of a call's TypeORM entity, which may be inherited. */
export function primaryFieldsOf(program: Program, ref: CallRef, on: LibraryValue | undefined): readonly string[] {
  return entityFieldsOf(program, ref, on)
    .filter(({ decorators }) =>
      decorators.some(({ unit, call }) => ['PrimaryColumn', 'PrimaryGeneratedColumn'].includes(unit.callName(call))),
    )
    .map(({ name }) => name);
}

/** Whether the entity's primary key is a `@PrimaryColumn()` that the database does not fill. */
export function hasAssignedPrimaryKey(program: Program, ref: CallRef, on: LibraryValue | undefined): boolean {
  const generates = ({ unit, call }: CallRef): boolean =>
    unit.callName(call) === 'Generated' ||
    call.arguments.flatMap(({ value: id }) => fieldsOf(program, { unit, id })).some(({ key }) => key === 'default' || key === 'generated');
  return entityFieldsOf(program, ref, on).some(
    ({ decorators }) => decorators.some(({ unit, call }) => unit.callName(call) === 'PrimaryColumn') && !decorators.some(generates),
  );
}

interface EntityField {
  readonly name: string;
  readonly decorators: readonly CallRef[];
}

function entityFieldsOf(program: Program, ref: CallRef, on: LibraryValue | undefined): readonly EntityField[] {
  const entities = [modelClassOf(program, ref), argument(program, ref, 0), on?.creation && argument(program, on.creation, 0)];
  const { visited } = search(
    entities.filter((value) => value?.is === 'class'),
    {
      key: ({ unit, class: model }) => unit.class(model),
      next: ({ unit, class: model }) => {
        const id = unit.class(model)?.extends;
        const base = id === undefined ? undefined : program.evaluate({ unit, id });
        return base?.is === 'class' ? [base] : [];
      },
    },
  );
  return visited.flatMap(({ unit, class: model }) =>
    (unit.class(model)?.fields ?? []).map(({ name, decorators }) => ({
      name,
      decorators: decorators.flatMap((id) => unit.callOf(id) ?? []).map((call) => ({ unit, call })),
    })),
  );
}

/** The decorators of the class, and `Card.init(columns, options)`. */
export function definitionsOf(program: Program, { unit, class: model }: ModelClass): readonly CallRef[] {
  const decorators = (unit.class(model)?.decorators ?? []).flatMap((id) => unit.callOf(id) ?? []);
  const inits = methodCalls(unit, 'init').filter(({ object: id }) => {
    const receiver = program.evaluate({ unit, id });
    return receiver.is === 'class' && receiver.unit === unit && receiver.class === model;
  });
  return [...decorators, ...inits.map(({ call }) => call)].map((call) => ({ unit, call }));
}

/** Whether the call is made on the schema that `schema` creates. */
export function isOnSchema(program: Program, ref: CallRef, schema: CallRef): boolean {
  const callee = ref.unit.callee(ref.call);
  return (
    callee?.kind === 'member' &&
    possibleValuesOf(program.evaluate({ unit: ref.unit, id: callee.object })).some(
      (one) => one.is === 'library' && one.creation?.call === schema.call,
    )
  );
}

/** The call that creates `schema` in `model('Name', schema)`, for a model or one of its documents. */
export function schemaOf(program: Program, on: LibraryValue | undefined): CallRef | undefined {
  for (let at = on; at !== undefined; at = at.from) {
    const made = at.creation === undefined ? undefined : argumentRef(at.creation, 1);
    if (made === undefined || made === 'spread') continue;
    for (const value of possibleValuesOf(program.evaluate(made)))
      if (value.is === 'library' && value.kind === 'schema') return value.creation;
  }
  return undefined;
}
