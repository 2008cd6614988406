name: Nightly

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v6
        with:
          # The upgrade test builds the previous release.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: mamba-org/setup-micromamba@v3
      # Root is needed to install the test tools and to create network namespaces and loop devices.
      - run: sudo env "JAVA_HOME=$JAVA_HOME" "PATH=$PATH" .ci/run --release
      - if: failure()
        run: sudo chown -R "$USER" .
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-logs
          path: |
            deploy/target/test-logs
            deploy/target/process-tests/**/*.log

  explore:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      # Root is needed to install the test tools. The log ends with the command that replays each failing seed.
      - run: sudo env "JAVA_HOME=$JAVA_HOME" "PATH=$PATH" deploy/vedette test --explore 30
