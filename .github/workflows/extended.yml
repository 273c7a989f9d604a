# Runs the extended tier every night, on request, and for a release.
name: Extended

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  area:
    strategy:
      fail-fast: false
      matrix:
        area: [kubernetes, disks, network, operations, upgrades, package, container, browser, scenarios, load, seeds]
    uses: ./.github/workflows/run.yml
    with:
      arguments: extended ${{ matrix.area }}
