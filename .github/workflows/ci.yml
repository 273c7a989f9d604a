name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # One job, because the limit on node starts applies to the whole gate.
  gate:
    uses: ./.github/workflows/run.yml

  # The README's two commands.
  macos:
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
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
      - run: mvn -B --no-transfer-progress verify
      - run: ./dchat demo < /dev/null
