/** The shape of a cure and of its proofs. */

export interface Cure {
  /** A local edit, or what must hold and on what condition. It has no placeholder. */
  readonly fix: string;
  /** The same cure for one store or situation. `{name}` is filled in from the finding. */
  readonly variants?: Readonly<Record<string, string>>;
  /** Background for bench/cures/advice.md. No finding prints it, so a condition that prevents harm belongs in the text. */
  readonly condition: string;
  /** What would otherwise happen to work. Such a cure needs a proof under an overlap and a crash. */
  readonly prevents?: 'lost' | 'repeated' | 'reordered';
  /** Ids in `lab hazards`, or why none can run it. */
  readonly proof?: { readonly scenarios: readonly [string, ...string[]] } | { readonly whyNotRun: string };
  /** By variant, or `fix`. A wording in a store's own syntax needs a run on that store, and inherits none from `proof`. */
  readonly variantProofs?: Readonly<Record<string, VariantProof>>;
}

/** `npm run lab -- LAB ID` runs the wording as it is printed. */
export interface VariantProof {
  readonly lab: 'hazards' | 'coordination' | 'faults' | 'proofs' | 'restarts';
  readonly ids: readonly [string, ...string[]];
}
