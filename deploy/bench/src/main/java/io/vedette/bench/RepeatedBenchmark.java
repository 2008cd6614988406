package io.vedette.bench;

import picocli.CommandLine.Option;

/** A benchmark that repeats each measurement, by default three times. */
abstract class RepeatedBenchmark extends Benchmark {
  @Option(
      names = "--rounds",
      defaultValue = "3",
      description = "Rounds per measurement (default: 3).")
  int rounds;
}
