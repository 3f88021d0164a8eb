# For the nightly proof of autoscaling: Prometheus scrapes Lyceum's pods, without the operator.
extraScrapeConfigs: |
  - job_name: lyceum
    scrape_interval: 15s
    kubernetes_sd_configs: [{ role: pod }]
    relabel_configs:
      - action: keep
        source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name, __meta_kubernetes_pod_container_port_name]
        regex: lyceum;http
      - { source_labels: [__meta_kubernetes_namespace], target_label: namespace }
      - { source_labels: [__meta_kubernetes_pod_name], target_label: pod }
