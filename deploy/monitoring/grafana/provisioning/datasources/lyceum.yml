apiVersion: 1
datasources:
  - name: Prometheus
    uid: prometheus
    type: prometheus
    access: proxy
    url: http://prometheus:9090
    isDefault: true
    jsonData:
      timeInterval: 15s
  - name: Jaeger
    uid: jaeger
    type: jaeger
    access: proxy
    url: http://jaeger:16686
  - name: Logs
    uid: logs
    type: elasticsearch
    access: proxy
    url: http://elasticsearch:9200
    jsonData:
      index: lyceum-logs-*
      timeField: time
      logMessageField: msg
      logLevelField: level
      # Makes the trace id in a log line a link to its trace.
      dataLinks:
        - field: trace_id
          datasourceUid: jaeger
          url: $${__value.raw}
