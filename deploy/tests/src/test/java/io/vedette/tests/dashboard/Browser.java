package io.vedette.tests.dashboard;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.process.RealTools;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs headless Chromium. */
final class Browser {
  /** These flags also disable background network traffic. */
  private static final List<String> FLAGS =
      List.of(
          "--headless",
          "--disable-gpu",
          "--disable-quic",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync");

  private Browser() {}

  /** Returns the DOM after the given virtual time. Skips the test if there is no browser. */
  static String contentOf(String address, int afterMs, Path directory) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(find());
    command.addAll(FLAGS);
    command.add("--user-data-dir=" + directory.resolve("profile"));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox");
    }
    command.add("--virtual-time-budget=" + afterMs);
    command.add("--dump-dom");
    command.add(address);
    Path content = directory.resolve("content.html");
    Process browser =
        new ProcessBuilder(command)
            .redirectOutput(content.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      assertThat(browser.waitFor(WAIT_TIMEOUT)).isTrue();
    } finally {
      browser.descendants().forEach(ProcessHandle::destroyForcibly);
      browser.destroyForcibly();
    }
    return Files.readString(content, StandardCharsets.UTF_8);
  }

  private static String find() {
    return RealTools.onPath("google-chrome")
        .or(() -> RealTools.onPath("chromium"))
        .orElseGet(() -> RealTools.skip("chromium is not installed (package chromium)"))
        .toString();
  }
}
