package io.vedette.cli.shell;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.runtime.config.ConfigTokenizer;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Sends commands over one connection and prints the replies. Strings hold one byte per char. It
 * never reconnects, because a new connection would silently lose the database, the user and any
 * open transaction.
 */
public final class ShellSession {
  private static final Set<String> STREAMING =
      Set.of("subscribe", "psubscribe", "ssubscribe", "monitor");
  private static final Set<String> ONE_REPLY_PER_ARGUMENT =
      Set.of("unsubscribe", "punsubscribe", "sunsubscribe");
  private static final Set<String> WITHOUT_REPLY = Set.of("client reply off", "client reply skip");

  /** The commands whose replies are text of several lines, which quoting would make unreadable. */
  private static final Set<String> REPORTS =
      Set.of(
          "info",
          "lolwut",
          "client list",
          "client info",
          "cluster info",
          "cluster nodes",
          "latency doctor",
          "latency graph",
          "memory doctor",
          "memory malloc-stats");

  private final RespClient client;
  private final PrintStream out;
  private final boolean isRaw;
  private boolean hasFailed;

  public ShellSession(RespClient client, PrintStream out, boolean isRaw) {
    this.client = client.withBytes().withStatusMarked();
    this.out = out;
    this.isRaw = isRaw;
  }

  /** Returns whether a reply was an error, or a line was not a command. */
  public boolean hasFailed() {
    return hasFailed;
  }

  /** Runs one command per line, until {@code quit}, {@code exit} or the end of the input. */
  public void runLines(InputStream input, String prompt) throws IOException {
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(input, StandardCharsets.ISO_8859_1));
    while (!out.checkError()) {
      print(prompt);
      String line = lines.readLine();
      if (line == null) {
        print(prompt.isEmpty() ? "" : "\n");
        return;
      }
      if (line.strip().matches("(?i)quit|exit")) {
        return;
      }
      Optional<List<String>> command = ConfigTokenizer.split(line);
      if (command.isEmpty()) {
        hasFailed = true;
        print("Invalid argument(s)\n");
      } else if (!command.get().isEmpty()) {
        run(command.get());
      }
    }
  }

  /**
   * Runs a command. A subscription or MONITOR lasts until the output or the connection is closed.
   */
  public void run(List<String> command) throws IOException {
    String name = name(command, 1);
    if (WITHOUT_REPLY.contains(name(command, 3))) {
      hasFailed = true;
      print("CLIENT REPLY OFF and SKIP are not supported: cli waits for every reply\n");
      return;
    }
    client.send(command.toArray(String[]::new));
    client.flush();
    try {
      printReplies(name, command);
    } catch (EOFException e) {
      // A successful SHUTDOWN has no reply.
      if (!name.equals("shutdown")) {
        throw e;
      }
    }
  }

  private void printReplies(String name, List<String> command) throws IOException {
    Reply reply = client.read();
    while (isUnrelatedPush(reply, name)) {
      print(reply);
      reply = client.read();
    }
    if (!reply.isError() && (REPORTS.contains(name) || REPORTS.contains(name(command, 2)))) {
      String report = ReplyFormat.raw(reply);
      print(report.endsWith("\n") ? report : report + "\n");
    } else {
      print(reply);
    }
    if (reply.isError() || reply.text().equals("QUEUED")) {
      return;
    }
    if (ONE_REPLY_PER_ARGUMENT.contains(name)) {
      for (int i = 2; i < command.size(); i++) {
        print(client.read());
      }
    }
    while (STREAMING.contains(name) && !out.checkError()) {
      print(client.read());
    }
  }

  /** Returns whether a reply is a push message that does not answer the command. */
  private static boolean isUnrelatedPush(Reply reply, String command) {
    return reply.type() == '>'
        && (reply.items().isEmpty() || !reply.items().getFirst().text().equals(command));
  }

  private static String name(List<String> command, int words) {
    return String.join(" ", command.subList(0, Math.min(words, command.size())))
        .toLowerCase(Locale.ROOT);
  }

  private void print(Reply reply) {
    hasFailed |= reply.isError();
    print(isRaw ? ReplyFormat.raw(reply) : ReplyFormat.formatted(reply));
    print("\n");
  }

  private void print(String bytes) {
    out.writeBytes(bytes.getBytes(StandardCharsets.ISO_8859_1));
    out.flush();
  }
}
