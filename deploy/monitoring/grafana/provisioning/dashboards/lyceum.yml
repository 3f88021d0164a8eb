apiVersion: 1
providers:
  - name: Lyceum
    folder: Lyceum
    type: file
    options:
      path: /var/lib/grafana/dashboards
