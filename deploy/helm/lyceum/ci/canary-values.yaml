# Everything that needs an operator: Argo Rollouts, KEDA, cert-manager and Prometheus.
size: fleet
publicUrl: https://school.example
trustedProxies: [10.244.0.0/16]
image: { repository: registry.example/lyceum }
settingsSecret: lyceum-settings
autoscaling: { metrics: keda }
tutor: { enabled: true }
monitoring:
  enabled: true
  labels: { release: prometheus }
  prometheusUrl: http://prometheus-operated.monitoring:9090
canary: { enabled: true }
