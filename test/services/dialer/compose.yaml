# Two callers of one store. web has two networks, a named and an anonymous volume, and a config.
name: dialer
x-variables: &variables { PORT: 8080, HOST: 0.0.0.0, STORE: 'store:8080' }
x-dialer: &dialer
  image: faultline-test-base
  command: node /dialer.mjs
  volumes: ['./dialer.mjs:/dialer.mjs:ro']
  environment: *variables
  networks: [back]
services:
  store: *dialer
  jobs: *dialer
  web:
    <<: *dialer
    volumes: ['./dialer.mjs:/dialer.mjs:ro', 'named:/named', /anonymous]
    environment: { <<: *variables, PAY_WAIT: 1500, FOLDERS: /named /anonymous /tmp }
    networks: [back, front]
    configs: [greeting]
networks: { front: {}, back: {} }
volumes: { named: {} }
configs: { greeting: { content: hello } }
