/** The Lambda functions alone, for the rules. It leaves out workloads and services, which take longer to read. */
import type { DiskHost } from '../discover/index.ts';
import { readCloudFormation } from './aws/cloudformation.ts';
import { readServerless } from './aws/serverless.ts';
import type { BlindSpot, DeploymentOptions, LambdaFunction } from './deployment.ts';
import { Inventory } from './inventory.ts';
import { Repository } from './repository.ts';
import { codeOf } from './services/handlers.ts';
import { readTerraform } from './terraform/read-terraform.ts';

export interface Functions {
  /** Without those in other languages. */
  readonly functions: readonly LambdaFunction[];
  readonly blindSpots: readonly BlindSpot[];
}

export function readFunctions(host: DiskHost, options: DeploymentOptions): Functions {
  const repository = new Repository(host, options);
  const inventory = new Inventory();
  readTerraform(repository, inventory);
  readCloudFormation(repository, inventory, readServerless(repository, inventory, options.stage));
  const functions = inventory.functions.flatMap((declared) => {
    const { language, entry } = codeOf(repository, declared);
    return language === 'javascript' ? { ...declared.lambda, entry } : [];
  });
  return { functions, blindSpots: repository.blindSpots };
}
