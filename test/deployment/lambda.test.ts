import { describe, expect, it } from 'vitest';
import { blindSpots, read, services, values } from './read.ts';

const WORKER = {
  'worker/package.json': '{ "scripts": { "build": "ncc build src/lambda.ts" } }',
  'worker/src/lambda.ts': 'export async function consume() {}',
};

describe('Terraform', () => {
  it('follows variables and references through modules', () => {
    const deployment = read({
      ...WORKER,
      'terraform.tfvars': 'seconds = 20',
      'main.tf': `variable "seconds" { default = 5 } # größer
        variable "redrive" { default = false }
        resource "aws_sqs_queue" "jobs" {
          visibility_timeout_seconds = var.seconds * 6
          redrive_policy = var.redrive ? jsonencode({ deadLetterTargetArn = aws_sqs_queue.dead.arn }) : null
        }
        resource "aws_sqs_queue" "mail" {
          redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dead.arn, maxReceiveCount = 4 })
        }
        resource "aws_sqs_queue" "dead" {}
        resource "aws_sqs_queue" "off" { count = 0 }
        resource "aws_apigatewayv2_integration" "api" { integration_uri = module.worker.lambda.invoke_arn }
        module "worker" {
          source = "./modules/worker"
          config = { queue = aws_sqs_queue.jobs }
        }`,
      'modules/worker/main.tf': `variable "config" { type = object({ queue = any, timeout = optional(number, 15) }) }
        output "lambda" { value = aws_lambda_function.this }
        resource "aws_lambda_function" "this" {
          filename = "\${path.module}/../../worker/worker.zip"
          handler  = "index.consume"
          timeout  = var.config.timeout
          environment { variables = { QUEUE_URL = var.config.queue.url } }
        }
        resource "aws_lambda_event_source_mapping" "jobs" {
          function_name    = aws_lambda_function.this.arn
          event_source_arn = var.config.queue.arn
        }`,
    });
    expect(deployment.services[0]?.functions).toMatchObject([
      {
        name: 'worker',
        entry: { path: 'worker/src/lambda.ts', exportName: 'consume' },
        timeoutMs: { value: 15_000, at: { line: 6 } },
        environment: [{ queue: 'aws_sqs_queue.jobs' }],
        triggers: [{ kind: 'http' }, { kind: 'queue', queue: 'aws_sqs_queue.jobs', reportsItemFailures: false }],
      },
    ]);
    expect(deployment.queues).toMatchObject([
      { visibilityTimeoutMs: { value: 120_000 }, deadLetter: { value: false, at: { line: 5 } } },
      { deadLetter: { value: true }, maxReceiveCount: { value: 4 } },
      { isDeadLetterQueue: true },
    ]);
    expect(deployment.routes).toMatchObject([{ service: 'worker', timeoutMs: { value: 30_000 } }]);
  });

  it('evaluates expressions, and leaves unknown ones unresolved', () => {
    const cases = Object.entries({
      '10 - 2 - 3 * (1 + 1)': 2000,
      'true ? 1 : false ? 2 : 3': 1000,
      '!local.a.off && local.a.n == 7 ? 4 : 5': 4000,
      'lookup(merge(local.a, { n = 8 }), "n", 9)': 8000,
      '[for n in [1, 2] : n * 3 if n > 1][0]': 6000,
      '"1${local.a.n}"': 17_000,
      null: 30_000,
      'var.required': undefined,
      'merge(local.a, var.required).n': undefined,
      'local.cycle': undefined,
    });
    const { queues } = read({
      'inputs.tf': 'variable "required" {}\nlocals {\n a = { n = 7, off = false }\n cycle = local.cycle\n}',
      'main.tf': cases
        .map(([text], index) => `resource "aws_sqs_queue" "q${String(index)}" { visibility_timeout_seconds = ${text} }`)
        .join('\n'),
    });
    expect(queues.map(({ visibilityTimeoutMs }) => visibilityTimeoutMs.value)).toEqual(cases.map(([, value]) => value));
  });

  it('names what it cannot read', () => {
    expect(
      blindSpots(
        read({
          'a/main.tf': 'locals {\n  a = = 1\n}',
          'b/main.tf': 'module "jobs" { source = "terraform-aws-modules/sqs/aws" }',
          'c/main.tf': 'module "again" { source = "./" }',
          'd/main.tf': 'resource "aws_lambda_function" "lost" { handler = "index.run" }',
        }),
      ),
    ).toEqual(['broken a/main.tf:2', 'external b/main.tf:1', 'broken c/main.tf:1', 'unmatched d/main.tf:1']);
  });
});

describe('SAM', () => {
  it('applies globals, parameters and conditions', () => {
    const deployment = read({
      ...WORKER,
      'template.yaml': `Parameters: { Seconds: { Default: 40 }, Hidden: { Default: hunter2, NoEcho: true } }
Conditions: { Redrive: !Equals [!Ref Seconds, 1] }
Globals: { Function: { Timeout: !Ref Seconds, Runtime: nodejs22.x } }
Resources:
  Jobs:
    Type: AWS::SQS::Queue
    Properties:
      RedrivePolicy: !If [Redrive, { deadLetterTargetArn: a }, !Ref AWS::NoValue]
  Worker:
    Type: AWS::Serverless::Function
    Properties:
      CodeUri: worker/dist
      Handler: lambda.consume
      Environment: { Variables: { DB_HOST: !Ref Hidden } }
      Events:
        Job: { Type: SQS, Properties: { Queue: !GetAtt Jobs.Arn, FunctionResponseTypes: [ReportBatchItemFailures] } }
        Web: { Type: Api, Properties: { Path: /jobs } }`,
    });
    expect(services(deployment)).toEqual(['worker typescript worker/src/lambda.ts']);
    expect(deployment.services[0]?.functions).toMatchObject([
      {
        timeoutMs: { value: 40_000, at: { line: 3 } },
        triggers: [{ queue: 'template.yaml:Jobs', reportsItemFailures: true }, { kind: 'http' }],
      },
    ]);
    expect(deployment.queues).toMatchObject([{ deadLetter: { value: false } }]);
    expect(deployment.routes).toMatchObject([{ path: '/jobs', timeoutMs: { value: 29_000 } }]);
    expect(JSON.stringify(deployment)).not.toContain('hunter2');
  });

  it('reports a broken template', () => {
    expect(blindSpots(read({ 'template.yaml': 'Type: AWS::SQS::Queue\na: b: c' }))).toEqual(['broken template.yaml:2']);
  });
});

describe('serverless.yml', () => {
  it('resolves variables and included files', () => {
    const deployment = read({
      ...WORKER,
      'worker/queues.yml': 'Resources: { Jobs: { Type: "AWS::SQS::Queue", Properties: { VisibilityTimeout: 90 } } }',
      'worker/serverless.yml': `custom: { seconds: { live: 25 } }
provider:
  stage: \${opt:stage, 'live'}
  timeout: \${self:custom.seconds.\${sls:stage}}
  environment:
    DB_HOST: \${ssm:/db, 'local'}
    PAY_HOST: pay-\${sls:stage}
functions:
  consume:
    handler: src/lambda.consume
    events:
      - sqs: { arn: { "Fn::GetAtt": [Jobs, Arn] }, batchSize: 1 }
      - http: POST jobs
resources:
  - \${file(queues.yml)}`,
    });
    const lambda = deployment.services[0]?.functions[0];
    expect(lambda).toMatchObject({
      timeoutMs: { value: 25_000, at: { line: 4 } },
      triggers: [{ queue: 'worker/serverless.yml:Jobs' }, { kind: 'http' }],
    });
    expect(values(lambda?.environment)).toEqual({ DB_HOST: null, PAY_HOST: 'pay-live' });
    expect(deployment.queues).toMatchObject([{ visibilityTimeoutMs: { value: 90_000, at: { path: 'worker/queues.yml' } } }]);
    expect(deployment.routes).toMatchObject([{ path: '/jobs', service: 'worker' }]);
  });

  it.each([
    ['functions: ${file(functions.js)}', 'dynamic'],
    ['functions: ${self:functions}', 'dynamic'],
    ['functions: a: b', 'broken'],
  ])('names %j as a blind spot', (text, kind) => {
    expect(blindSpots(read({ 'serverless.yml': text }))).toEqual([`${kind} serverless.yml:1`]);
  });
});
