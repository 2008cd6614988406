name: Explore

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  explore:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      # Root is needed to install the test tools. The log ends with the command that replays each failing seed.
      - run: sudo env "JAVA_HOME=$JAVA_HOME" "PATH=$PATH" deploy/vedette test --explore 30
