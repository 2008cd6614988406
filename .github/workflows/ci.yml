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
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        # Together, the jobs run the same tests as .ci/run without options.
        include:
          - {name: unit, units: '*Test', systems: NoTest}
          - {name: system-a-f, units: NoTest, systems: 'A*IT,B*IT,C*IT,D*IT,E*IT,F*IT'}
          - {name: system-p-r, units: NoTest, systems: 'P*IT,R*IT'}
          - {name: system-other, units: NoTest, systems: '*IT,!A*IT,!B*IT,!C*IT,!D*IT,!E*IT,!F*IT,!P*IT,!R*IT'}
    steps:
      - uses: actions/checkout@v4
        with:
          # The upgrade test builds the previous release.
          fetch-depth: 0
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      # Root is needed to install the test tools and to create network namespaces and loop devices.
      - run: sudo env "JAVA_HOME=$JAVA_HOME" "PATH=$PATH" .ci/run "-Dtest=$UNITS" "-Dit.test=$SYSTEMS"
        env:
          UNITS: ${{ matrix.units }}
          SYSTEMS: ${{ matrix.systems }}
      - if: failure()
        run: sudo chown -R "$USER" .
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ matrix.name }}
          path: |
            **/target/*-reports/*.txt
            deploy/target/process-tests/**/*.log
