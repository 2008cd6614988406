package io.vedette.drill;

import io.vedette.cluster.ClusterException;
import io.vedette.runtime.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The options that select where a drill's report goes, and the code that writes it there. */
final class ReportOutput {
  @Option(
      names = "--json",
      paramLabel = "FILE",
      description =
          "Also write the results as JSON. With -, print JSON to standard output instead"
              + " of the text report.")
  private Path json;

  @Option(names = "--report", paramLabel = "FILE", description = "Also write an HTML report.")
  private Path page;

  /** Fails before the drill if a file is not writable. An earlier report is left intact. */
  void requireWritable() {
    if (page != null) {
      save(page, "", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
    if (json != null && !isJsonOnStandardOutput()) {
      save(json, "", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }

  void write(String text, Map<String, Object> results, Supplier<String> html) {
    if (isJsonOnStandardOutput()) {
      System.out.println(Json.write(results));
    } else {
      System.out.print(text);
      if (json != null) {
        save(json, Json.write(results) + "\n");
      }
    }
    if (page != null) {
      save(page, html.get());
    }
  }

  private boolean isJsonOnStandardOutput() {
    return json != null && json.toString().equals("-");
  }

  private static void save(Path file, String text, OpenOption... how) {
    try {
      Files.writeString(file, text, how);
    } catch (IOException e) {
      throw new ClusterException("cannot write " + file + ": " + e.getMessage(), e);
    }
  }
}
