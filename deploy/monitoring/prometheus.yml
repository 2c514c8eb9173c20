# Prometheus for one installation of Zvonok; the manual's page watching.md explains it.
global:
  scrape_interval: 15s
  evaluation_interval: 1m

rule_files:
  - alerts.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]

scrape_configs:
  # The health port of every copy of every service. Rules and dashboard need the job's name and the label `service`.
  - job_name: zvonok
    static_configs:
      - { targets: ["127.0.0.1:9001"], labels: { service: identity } }
      - { targets: ["127.0.0.1:9002"], labels: { service: ledger } }
      - { targets: ["127.0.0.1:9003"], labels: { service: canteen } }
      - { targets: ["127.0.0.1:9004"], labels: { service: access } }
      - { targets: ["127.0.0.1:9005"], labels: { service: journal } }
      - { targets: ["127.0.0.1:9006"], labels: { service: notifier } }

  # Every node of the broker, by its plugin rabbitmq_prometheus: a queue is reported by the node that leads it.
  - job_name: rabbitmq
    metrics_path: /metrics/detailed
    params:
      family: [queue_coarse_metrics]
    static_configs:
      - targets: ["127.0.0.1:15692"]
