package io.vedette.runtime.process;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/**
 * Reads the exact command line of this process. {@link ProcessHandle} loses empty arguments and
 * bytes that are not UTF-8.
 */
public final class ProcessCommandLine {
  /** Without {@code /proc}, the launcher script sets this to the same bytes in Base64. */
  private static final String VARIABLE = "VEDETTE_COMMAND_LINE";

  private ProcessCommandLine() {}

  /** Returns the program and its arguments. */
  public static List<String> read(Charset charset) throws IOException {
    String encoded = System.getenv(VARIABLE);
    byte[] bytes =
        encoded == null
            ? Files.readAllBytes(Path.of("/proc/self/cmdline"))
            : Base64.getMimeDecoder().decode(encoded);
    return List.of(new String(bytes, 0, bytes.length - 1, charset).split("\0", -1));
  }
}
