# Watches the nodes while they run: prometheus --config.file=prometheus.yml --storage.tsdb.path=…
global:
  scrape_interval: 500ms
  scrape_timeout: 500ms
  evaluation_interval: 500ms
rule_files:
  - prometheus-rules.yml
scrape_configs:
  - job_name: faultline
    static_configs:
      - targets:
          - 127.0.0.1:19556
        labels:
          node: n1
      - targets:
          - 127.0.0.1:19558
        labels:
          node: n2
      - targets:
          - 127.0.0.1:19560
        labels:
          node: n3
