# The nodes of fleet.yaml, for Prometheus.
- targets: ["web-1:8080", "web-2:8080"]
  labels: { role: web }
- targets: ["live-1:8080"]
  labels: { role: live }
- targets: ["worker-1:8080"]
  labels: { role: worker }
