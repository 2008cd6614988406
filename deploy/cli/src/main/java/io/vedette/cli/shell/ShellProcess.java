package io.vedette.cli.shell;

import io.vedette.runtime.config.ByteStrings;
import io.vedette.runtime.process.ProcessCommandLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads what the JVM hides about this process: its binary arguments, and which streams are
 * terminals.
 */
public final class ShellProcess {
  /** The JVM puts this character in place of bytes that are not UTF-8. */
  private static final int REPLACEMENT_CHARACTER = 0xFFFD;

  private ShellProcess() {}

  /**
   * Returns the last arguments of this process with one byte per char, given their decoded form.
   */
  public static List<String> bytesOf(List<String> lastArguments) throws IOException {
    if (lastArguments.stream().allMatch(argument -> argument.indexOf(REPLACEMENT_CHARACTER) < 0)) {
      return lastArguments.stream().map(ByteStrings::encode).toList();
    }
    List<String> all = ProcessCommandLine.read(StandardCharsets.ISO_8859_1);
    return all.subList(all.size() - lastArguments.size(), all.size());
  }

  public static boolean isInputTerminal() {
    return isTerminal(0);
  }

  public static boolean isOutputTerminal() {
    return isTerminal(1);
  }

  private static boolean isTerminal(int descriptor) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
          .toString()
          .matches("/dev/(pts/|tty|console).*");
    } catch (IOException _) {
      // There is a console only if both streams are terminals.
      return System.console() != null;
    }
  }
}
