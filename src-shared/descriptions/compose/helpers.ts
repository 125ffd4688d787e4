/** Recognizes the services of a project that have pages, but not for its users: admin tools, monitoring, and stores. */
import { type Container, imageName } from './project'

/** the names of their images */
const HELPERS = new Set(
  [
    'adminer phpmyadmin pgadmin pgadmin4 pgweb pghero cloudbeaver mongo-express redis-commander redisinsight',
    'flower rq-dashboard bull-board asynqmon kafka-ui kafdrop akhq',
    'mailhog mailpit maildev mailcatcher smtp4dev inbucket',
    'grafana grafana-oss grafana-enterprise prometheus alertmanager cadvisor loki tempo jaeger all-in-one zipkin',
    'kibana opensearch-dashboards portainer portainer-ce dozzle swagger-ui',
    'elasticsearch opensearch solr meilisearch minio localstack',
  ].flatMap((line) => line.split(' ')),
)

/** Of a command, only the tools count that run from the image of the application. Other words may name hosts. */
const PROGRAM = /(?:^|[\s/])(?:(?:start-)?flower|rq-dashboard)(?:\s|$)/

export function isHelper({ image, entrypoint, command }: Pick<Container, 'image' | 'entrypoint' | 'command'>): boolean {
  const name = imageName(image)
  return HELPERS.has(name) || name.endsWith('-exporter') || PROGRAM.test([entrypoint, command].flat().join(' '))
}
