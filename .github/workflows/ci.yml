name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3]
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
      - run: sudo env "JAVA_HOME=$JAVA_HOME" "PATH=$PATH" .ci/run --part ${{ matrix.part }}/3
      - if: failure()
        run: sudo chown -R "$USER" .
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-logs-${{ matrix.part }}
          path: |
            deploy/target/test-logs
            deploy/target/process-tests/**/*.log

  arm64:
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      # Root is needed to install the test tools.
      - run: sudo env "JAVA_HOME=$JAVA_HOME" "PATH=$PATH" deploy/vedette test

  macos:
    runs-on: macos-15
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
      - name: Run the README's commands with the system's bash
        run: |
          export PATH=/bin:$PATH
          deploy/vedette up
          deploy/vedette cli set foo bar
          deploy/vedette drill kill-master
          deploy/vedette status
          deploy/vedette down
      # Without CI=true, a test that needs a missing tool is skipped.
      - run: env -u CI /bin/bash deploy/vedette test

  windows:
    runs-on: windows-2025
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      # The profile named-tests runs a shell script.
      - name: Test the embedded server and cluster
        shell: bash
        run: mvn -B -ntp -pl deploy/embedded -am -P '!named-tests' -Dtest=VedetteTest,VedetteClusterTest test
