# `.ci/run --all`, and all other proofs.
name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  # The proofs that have no sample in CI. One that can't run fails its job. test/ci/choice.test.ts checks that none is missing.
  proofs:
    name: ${{ matrix.proofs }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - proofs: balancer class-crowd cluster-local games-stranger jobs live-cluster quiz
          - proofs: grading-browser grading-injection grading-load journey-deck journey-quiz pages
          - proofs: mutants
          - proofs: thorough
          # CI only runs samples of these, always with the same seed.
          - proofs: archive bad-files blobs-crash fuzz store-crash
          - proofs: cluster-nemesis
          - proofs: https
            apt: pebble
          - proofs: documents
            apt: nginx pebble
            root: true
          - proofs: release update
            apt: faketime
          - proofs: languages offline push slides
            apt: fonts-dejavu-core fonts-liberation libreoffice-impress libxml2-utils poppler-utils
          - proofs: bus encryption fleet move s3
            apt: nats-server haproxy
            conda: seaweedfs valkey-server
          - proofs: postgres-failover
            apt: patroni python3-etcd etcd-server haproxy pgbouncer
          - proofs: postgres-citus
            setup: citus
          - proofs: alerts traces
            apt: prometheus prometheus-alertmanager
            conda: opensearch
            setup: opensearch
          - proofs: kafka mlflow
            pip: mlflow
            setup: kafka
          - proofs: lti sign-in
            apt: slapd
            setup: keycloak
          - proofs: class-video
            setup: livekit
          - proofs: transcription
            apt: ffmpeg
            conda: whisper.cpp
            pip: huggingface_hub
            setup: whisper
          - proofs: websites
            setup: book
          - proofs: autograders compose deploy image
            apt: prometheus prometheus-alertmanager haproxy
            conda: docker-compose opentofu actionlint
            pip: kubernetes-validate -r docs/site/requirements.txt
          - proofs: kubernetes-cluster kubernetes-fleet kubernetes-runner
            conda: seaweedfs
            setup: kubernetes
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          # With the history, for the update from the last release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: .github/prepare-proofs.sh ${{ matrix.setup }}
        env:
          APT_PACKAGES: ${{ matrix.apt }}
          CONDA_PACKAGES: ${{ matrix.conda }}
          PIP_PACKAGES: ${{ matrix.pip }}
          BOOK_URL: ${{ vars.BOOK_URL }}
      - run: ${{ matrix.root && 'sudo env "PATH=$PATH"' || '' }} npm run prove -- ${{ matrix.proofs }}
