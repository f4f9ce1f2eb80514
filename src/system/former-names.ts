/** Releases up to 0.15.0 took some processes of one folder for one service. Users have stored the names of that time. */
import type { DeployedService } from '../deployment/index.ts';

type Named = DeployedService & { readonly formerNames: readonly string[]; readonly splitFrom?: string };

/** A name that is gone selects the service that is most like its bearer. A service that had no name of its own says where it was. */
export function withFormerNames(services: readonly DeployedService[], former: readonly DeployedService[]): readonly Named[] {
  const namesOf = ({ name, aliases = [], copies = [] }: DeployedService): readonly string[] => [name, ...aliases, ...copies];
  const bearerOf = (name: string): DeployedService | undefined => services.find((service) => namesOf(service).includes(name));
  const heirs = new Map(former.map((old) => [old, bearerOf(old.name) ?? mostAlike(old, services)]));
  return services.map((service) => {
    const own = former.filter((old) => heirs.get(old) === service);
    const formerNames = own.flatMap(namesOf).filter((name) => bearerOf(name) === undefined);
    const whole = own.length === 0 ? mostAlike(service, former) : undefined;
    const splitFrom = whole && heirs.get(whole)?.name;
    return { ...service, formerNames, ...(splitFrom !== undefined && { splitFrom }) };
  });
}

function mostAlike(service: DeployedService, others: readonly DeployedService[]): DeployedService | undefined {
  const likeness = (other: DeployedService): number =>
    4 * Number(other.entries.some(({ path }) => service.entries.some((entry) => entry.path === path))) +
    2 * Number(other.evidence.some(({ at }) => service.evidence.some((one) => one.at.path === at.path && one.at.line === at.line))) +
    Number(other.directory === service.directory);
  return others.filter((other) => likeness(other) > 0).toSorted((a, b) => likeness(b) - likeness(a))[0];
}
