# Builds the files of a release. A maintainer publishes them: see node/docs/develop/releasing.md.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  gate:
    uses: ./.github/workflows/run.yml

  extended:
    uses: ./.github/workflows/extended.yml

  build:
    needs: [gate, extended]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    strategy:
      matrix:
        include:
          - architecture: amd64
            runner: ubuntu-24.04
            files: dchat*.tar.gz dchat*.deb dchat*.jar dchat.cmd dchat*-sbom.json
          # The other files are the same on both architectures.
          - architecture: arm64
            runner: ubuntu-24.04-arm
            files: dchat*-arm64.tar.gz dchat*.deb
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
      - name: Build
        env:
          DCHAT_MAINTAINER: ${{ vars.DCHAT_MAINTAINER }}
        run: DCHAT_JAVA_HOME="$JAVA_HOME" mvn -B --no-transfer-progress -Prelease package
      - name: Check that the tag names this version
        run: ls "target/release/dchat-${GITHUB_REF_NAME#v}.jar"
      - name: Select the files
        working-directory: target/release
        run: mkdir upload && cp ${{ matrix.files }} upload
      - uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.architecture }}
          path: target/release/upload
          retention-days: 1

  image:
    needs: [gate, extended]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    strategy:
      matrix:
        include:
          - architecture: amd64
            runner: ubuntu-24.04
          - architecture: arm64
            runner: ubuntu-24.04-arm
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Build the image, and check that it starts
        shell: bash
        env:
          ARCHITECTURE: ${{ matrix.architecture }}
        run: |
          version=${GITHUB_REF_NAME#v}
          printf '%s\n' DCHAT_PUBLIC_HOST=chat.example.org DCHAT_PROXY=caddy "DCHAT_IMAGE=dchat:$version" > .env
          docker compose -f compose.proxy.yaml up --build --detach --wait
          docker save "dchat:$version" | gzip > "dchat-$version-image-$ARCHITECTURE.tar.gz"
      - uses: actions/upload-artifact@v7
        with:
          name: part-image-${{ matrix.architecture }}
          path: dchat-*-image-*.tar.gz
          retention-days: 1

  collect:
    needs: [build, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: part-*
          merge-multiple: true
          path: release
      - name: Write the checksums
        working-directory: release
        run: sha256sum dchat* | tee SHA256SUMS
      - uses: actions/upload-artifact@v7
        with:
          name: dchat-${{ github.ref_name }}
          path: release
