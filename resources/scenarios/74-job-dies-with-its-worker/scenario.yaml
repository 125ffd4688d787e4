title: "A job dies with its worker"
incident:
  what: "A user of Sidekiq lost jobs whenever a deploy killed a worker, or a worker crashed. Sidekiq takes a job from Redis with BRPOP before it does the work."
  when: "2014-07-07"
  source:
    - https://github.com/sidekiq/sidekiq/issues/1831
unlike: "The mailer is a small Node program. It is a little slower than the orders arrive, so each crash meets a job."
watch:
  - "No request fails because of the crashes. The jobs that wait in the queue survive them, and the one in progress does not."
operator:
  - "Keep a job in the queue until it is done, with BLMOVE or the acknowledgements of your broker. Make the job safe to repeat."
faults: [crash]
tells:
  bad: "jobs leave the queue at once"
  good: "jobs are acknowledged when done"
  metrics: [check]
