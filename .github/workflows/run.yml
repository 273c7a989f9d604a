# Runs .ci/run for the other workflows.
name: Run

on:
  workflow_call:
    inputs:
      arguments:
        description: The arguments of .ci/run. Without any, it runs the gate.
        type: string
        default: ''

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # .ci/run installs Debian's packages as root; Ubuntu's Chromium and Firefox are snaps. Tests create network
    # namespaces and mount file systems, and need an init process that reaps the nodes they kill.
    container:
      image: debian:12
      options: --privileged --init --shm-size=2g
    env:
      LANG: C.UTF-8
    steps:
      # Without Git, the checkout would have no history. Node.js needs libatomic1.
      - name: Install the basic tools
        run: |
          apt-get -qq update
          DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends \
            binutils bzip2 ca-certificates curl e2fsprogs git libatomic1 openssl procps unzip xz-utils
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          # The upgrade tests build earlier releases, and the linter compares with one.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - name: Install Maven
        run: .ci/install-maven "$RUNNER_TEMP" >> "$GITHUB_PATH"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Run the tests
        # Firefox refuses to run as root in a home folder that belongs to the runner's user.
        run: HOME=/root .ci/run ${{ inputs.arguments }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ inputs.arguments || 'gate' }}
          path: |
            target/ci/*.log
            */target/surefire-reports
            node/target/simulation
          retention-days: 14
