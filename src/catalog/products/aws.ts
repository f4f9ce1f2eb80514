/** AWS products. One that is not listed is named after its client: `@aws-sdk/client-ec2` is AWS EC2. */
import type { Product } from './product.ts';

const api = { kind: 'external', httpsOnly: true } as const;
const storage = { ...api, type: 'storage' } as const;
const database = { ...api, kind: 'database' } as const;
const broker = { ...api, kind: 'broker' } as const;
const queue = { ...broker, type: 'queue' } as const;

export const aws: readonly Product[] = [
  {
    name: 'AWS DynamoDB',
    ...database,
    packages: ['@aws-sdk/client-dynamodb', '@aws-sdk/lib-dynamodb', 'dynamoose', 'dynamodb-lock-client', 'electrodb', 'dynamodb-toolbox'],
    words: ['document'],
    creates: ['model', 'Entity', 'Table'],
  },
  { name: 'AWS S3', ...storage, packages: ['@aws-sdk/client-s3', '@aws-sdk/lib-storage', 'multer-s3'], words: ['managedupload'] },
  { name: 'AWS SQS', ...queue, packages: ['@aws-sdk/client-sqs', 'sqs-consumer', 'sqs-producer', '@ssut/nestjs-sqs'] },
  { name: 'AWS SNS', ...broker, packages: ['@aws-sdk/client-sns'] },
  { name: 'AWS EventBridge', ...broker, packages: ['@aws-sdk/client-eventbridge', '@aws-sdk/client-cloudwatch-events'] },
  { name: 'AWS Kinesis', ...broker, packages: ['@aws-sdk/client-kinesis'] },
  { name: 'AWS EventBridge Scheduler', ...api, packages: ['@aws-sdk/client-scheduler'] },
  {
    name: 'AWS API Gateway',
    ...api,
    packages: ['@aws-sdk/client-api-gateway', '@aws-sdk/client-apigatewayv2', '@aws-sdk/client-apigatewaymanagementapi'],
  },
  { name: 'AWS Cloud Map', ...api, controlPlane: 'registry', packages: ['@aws-sdk/client-servicediscovery'], words: ['servicediscovery'] },
  { name: 'AWS SES', ...api, role: 'mail', packages: ['@aws-sdk/client-ses', '@aws-sdk/client-sesv2'] },
  { name: 'AWS Step Functions', ...api, packages: ['@aws-sdk/client-sfn'], words: ['stepfunctions'] },
  {
    name: 'AWS Secrets Manager',
    ...api,
    packages: ['@aws-sdk/client-secrets-manager', '@aws-lambda-powertools/parameters/secrets', '@middy/secrets-manager'],
    creates: ['getSecret'],
  },
  {
    name: 'AWS SSM',
    ...api,
    packages: ['@aws-sdk/client-ssm', '@aws-lambda-powertools/parameters/ssm', '@middy/ssm'],
    creates: ['getParameter', 'getParameters'],
  },
  {
    name: 'AWS Cognito',
    ...api,
    packages: ['@aws-sdk/client-cognito-identity-provider', '@aws-sdk/client-cognito-identity'],
    words: ['cognitoidentityserviceprovider'],
  },
  { name: 'AWS CloudWatch', ...api, role: 'telemetry', packages: ['@aws-sdk/client-cloudwatch'] },
  { name: 'AWS CloudWatch Logs', ...api, role: 'telemetry', packages: ['@aws-sdk/client-cloudwatch-logs'] },
  { name: 'AWS CloudFront', ...api, packages: ['@aws-sdk/client-cloudfront'] },
  { name: 'AWS CloudFormation', ...api, packages: ['@aws-sdk/client-cloudformation'] },
  { name: 'AWS CloudTrail', ...api, packages: ['@aws-sdk/client-cloudtrail'] },
  { name: 'AWS CodeBuild', ...api, packages: ['@aws-sdk/client-codebuild'] },
  { name: 'AWS CodePipeline', ...api, packages: ['@aws-sdk/client-codepipeline'] },
  {
    name: 'AWS Bedrock',
    ...api,
    packages: [
      '@aws-sdk/client-bedrock',
      '@aws-sdk/client-bedrock-runtime',
      '@aws-sdk/client-bedrock-agent-runtime',
      '@anthropic-ai/bedrock-sdk',
      '@ai-sdk/amazon-bedrock',
    ],
  },
  { name: 'AWS SageMaker', ...api, packages: ['@aws-sdk/client-sagemaker', '@aws-sdk/client-sagemaker-runtime'] },
  { name: 'AWS RDS Data API', ...api, packages: ['@aws-sdk/client-rds-data'], words: ['rdsdataservice'] },
  { name: 'AWS IoT Core', ...api, packages: ['@aws-sdk/client-iot', '@aws-sdk/client-iot-data-plane'], words: ['iotdata'] },
  { name: 'AWS AppConfig', ...api, packages: ['@aws-sdk/client-appconfig', '@aws-sdk/client-appconfigdata'] },
  { name: 'AWS AppSync', ...api, packages: ['@aws-sdk/client-appsync'] },
  { name: 'AWS ElastiCache', ...api, packages: ['@aws-sdk/client-elasticache'] },
  { name: 'AWS MediaConvert', ...api, packages: ['@aws-sdk/client-mediaconvert'] },
  { name: 'AWS Route 53', ...api, packages: ['@aws-sdk/client-route-53'] },
  { name: 'AWS Timestream', ...api, packages: ['@aws-sdk/client-timestream-write', '@aws-sdk/client-timestream-query'] },
];
