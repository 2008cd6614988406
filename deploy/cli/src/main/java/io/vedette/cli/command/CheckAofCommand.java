package io.vedette.cli.command;

import io.vedette.cli.check.AofCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code check-aof} command. */
@Command(
    name = "check-aof",
    description =
        "Check an AOF file, or all files of a manifest, and optionally truncate a damaged"
            + " file.")
final class CheckAofCommand implements Callable<Integer> {
  @Option(names = "--fix", description = "Truncate the last file at its first error.")
  private boolean fix;

  @Option(
      names = "--truncate-to-timestamp",
      paramLabel = "SECONDS",
      description =
          "Remove commands written after this Unix time (requires aof-timestamp-enabled).")
  private long untilUnixSeconds;

  @Parameters(paramLabel = "FILE|MANIFEST", arity = "0..*", description = "File to check.")
  private List<Path> files = List.of();

  @Override
  public Integer call() throws IOException {
    if (files.size() != 1 || fix && untilUnixSeconds != 0) {
      System.out.println(
          "Usage: vedette check-aof [--fix|--truncate-to-timestamp $timestamp]"
              + " <file.manifest|file.aof>");
      return 1;
    }
    AofCheck check = new AofCheck(System.out, System.in, fix, untilUnixSeconds);
    return check.run(files.getFirst()) ? 0 : 1;
  }
}
