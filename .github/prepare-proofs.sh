#!/usr/bin/env bash
# Prepares a runner on GitHub for proofs: installs the packages in APT_PACKAGES, CONDA_PACKAGES and PIP_PACKAGES, and sets up
# the server that is named. It changes the whole machine, so don't run it on your own.
set -euo pipefail
tools=$RUNNER_TEMP/tools
mkdir -p "$tools"
set_variables() { printf '%s\n' "$@" >>"$GITHUB_ENV"; }
add_path() { echo "$1" >>"$GITHUB_PATH" && PATH=$1:$PATH; }

set_up_citus() {
  curl -fsSL https://install.citusdata.com/community/deb.sh | sudo bash
  sudo apt-get install -y postgresql-17-citus-13.2
}
set_up_opensearch() {
  mkdir -p "$tools"/conda/libexec/opensearch/{plugins,logs}
  set_variables "OPENSEARCH_JAVA_HOME=$tools/conda/lib/jvm"
}
set_up_kafka() {
  curl -fsSL https://archive.apache.org/dist/kafka/4.4.0/kafka_2.13-4.4.0.tgz | tar -xz -C "$tools"
  set_variables "KAFKA_HOME=$tools/kafka_2.13-4.4.0"
}
set_up_keycloak() {
  # Maven's own unpacking cuts off long file names.
  mvn -q dependency:copy -Dartifact=org.keycloak:keycloak-quarkus-dist:26.7.3:tar.gz "-DoutputDirectory=$tools"
  tar -xzf "$tools/keycloak-quarkus-dist-26.7.3.tar.gz" -C "$tools"
  add_path "$tools/keycloak-26.7.3/bin"
  set_variables "JAVA_HOME=$JAVA_HOME_25_X64"
  # Ubuntu's profile keeps OpenLDAP out of temporary folders.
  sudo apparmor_parser --remove /etc/apparmor.d/usr.sbin.slapd
}
set_up_livekit() {
  curl -fsSL https://github.com/livekit/livekit/releases/download/v1.13.5/livekit_1.13.5_linux_amd64.tar.gz | tar -xz -C "$tools"
  add_path "$tools"
}
set_up_whisper() {
  HF_HUB_DISABLE_TELEMETRY=1 hf download ggerganov/whisper.cpp ggml-base.bin --local-dir "$tools"
  whisper-server --model "$tools/ggml-base.bin" --port 8000 --language auto --convert \
    --inference-path /v1/audio/transcriptions &>"$tools/whisper.log" &
  set_variables TRANSCRIPTION_URL=http://127.0.0.1:8000/v1
}
set_up_book() {
  curl -fsSL "${BOOK_URL:?Set this repository variable to a .tar.gz of the book that websites.ts describes}" | tar -xz -C "$tools"
  set_variables "BOOK=$tools"
}
set_up_kubernetes() {
  kind create cluster --wait 5m
  docker build --tag localhost/lyceum:proof .
  kind load docker-image localhost/lyceum:proof
  helm install metrics metrics-server --repo https://kubernetes-sigs.github.io/metrics-server --set 'args={--kubelet-insecure-tls}' --wait
  local charts=https://prometheus-community.github.io/helm-charts
  helm install prometheus prometheus --repo "$charts" --values .github/prometheus-values.yaml --wait
  # With the rules from the guide.
  sed -n '/^rules:/,/^```/p' docs/operate/kubernetes.md | sed '$d' |
    helm install adapter prometheus-adapter --repo "$charts" --values - \
      --set prometheus.url=http://prometheus-server,prometheus.port=80 --wait

  # The address of this machine for the pods.
  local host
  host=$(docker inspect --format '{{.NetworkSettings.Networks.kind.Gateway}}' kind-control-plane)
  docker run --detach --publish "$host:5433:5432" --env POSTGRES_HOST_AUTH_METHOD=trust postgres:18 -N 300
  local keys=(AWS_ACCESS_KEY_ID=lyceum AWS_SECRET_ACCESS_KEY=only-for-this-proof)
  env "${keys[@]}" weed server "-dir=$tools" -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.volumeSizeLimitMB=64 -volume.max=100 \
    -master.telemetry=false -s3 "-s3.ip.bind=$host" &>"$tools/weed.log" &
  set_variables "${keys[@]}" PROOF_IMAGE=localhost/lyceum:proof PROOF_ADAPTER=1 \
    "PROOF_DATABASE_URL=postgres://postgres@$host:5433/postgres" "PROOF_BLOBS_URL=s3://lyceum?endpoint=http://$host:8333"
}

# Proofs mount their small disks in user namespaces, which Ubuntu restricts.
sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
if [ -n "${APT_PACKAGES:-}" ]; then
  sudo apt-get update
  xargs sudo apt-get install -y --no-install-recommends <<<"$APT_PACKAGES"
fi
if [ -n "${CONDA_PACKAGES:-}" ]; then
  xargs conda create -y -p "$tools/conda" --override-channels -c conda-forge <<<"$CONDA_PACKAGES"
  add_path "$tools/conda/bin"
fi
if [ -n "${PIP_PACKAGES:-}" ]; then
  python3 -m venv "$tools/python"
  add_path "$tools/python/bin"
  xargs pip install <<<"$PIP_PACKAGES"
fi
if [ $# -gt 0 ]; then "set_up_$1"; fi
