# `helm test`: each Service leads to a pod that is ready, and the web app is there.
apiVersion: v1
kind: Pod
metadata:
  {{- include "lyceum.metadata" (list $ "test") | nindent 2 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  {{- include "lyceum.podBasics" . | nindent 2 }}
  restartPolicy: Never
  containers:
    - name: test
      {{- include "lyceum.containerBasics" . | nindent 6 }}
      resources:
        requests: { cpu: 50m, memory: 64Mi }
        limits: { memory: 256Mi }
      command:
        - node
        - --input-type=module
        - --eval
        - |
          for (const url of process.argv.slice(1)) {
            const { status } = await fetch(url, { headers: { accept: "text/html" } });
            console.log(url, status);
            if (status !== 200) process.exitCode = 1;
          }
      args:
        - http://{{ include "lyceum.name" . }}:8080/readyz
        - http://{{ include "lyceum.name" . }}:8080/sign-in
        {{- if include "lyceum.hasLivePods" . }}
        - http://{{ include "lyceum.name" . }}-live:8080/readyz
        {{- end }}
