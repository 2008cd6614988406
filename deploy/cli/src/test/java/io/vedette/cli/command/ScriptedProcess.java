package io.vedette.cli.command;

import io.vedette.client.Address;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.topology.FeatureLevel;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A RESP server that takes the place of a cluster process. It is silent until it has a script. */
final class ScriptedProcess implements AutoCloseable {
  /** An error reply. The other replies are strings, integers and lists. */
  record ErrorReply(String message) {}

  private final ServerSocket listener;
  private final AtomicInteger connections = new AtomicInteger();
  private volatile Function<String, Object> script;
  private volatile List<String> overrides = List.of();
  private volatile Object problems = List.of();

  ScriptedProcess() throws IOException {
    listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::accept);
  }

  /** Sets the function from a command line to its reply. */
  void answer(Function<String, Object> replies) {
    script = replies;
  }

  /** Answers as a sentinel of one shard with one replica. */
  void answerAsSentinel(Function<String, Object> replies) {
    answer(command ->
        switch (command) {
          case "SENTINEL PROBLEMS" -> problems;
          case "SENTINEL TOPOLOGY" -> withUsualFields(replies.apply(command));
          case "CONFIG OVERRIDES" -> overrides;
          default ->
              command.startsWith("SENTINEL CONFIG")
                  ? List.of("shards", "1", "replicas", "1")
                  : replies.apply(command);
        });
  }

  /** Adds the fields that every sentinel sends. A later field replaces an earlier one. */
  private static Object withUsualFields(Object topology) {
    if (!(topology instanceof List<?> given)) {
      return topology;
    }
    List<Object> recovery = new ArrayList<>(List.of("findings", List.of(), "blocked", List.of()));
    recovery.addAll(List.of("offered-topology", ""));
    List<Object> fields = new ArrayList<>(List.of("recovery", recovery, "upgrade", upgrade(0)));
    fields.addAll(List.of("placement-rules", List.of(), "sentinels", group(List.of())));
    fields.addAll(given);
    return fields;
  }

  /** Returns the section {@code sentinels} of {@code SENTINEL TOPOLOGY}. */
  static List<Object> group(List<?> voters) {
    return List.of("voters", voters, "has-majority", 1, "findings", List.of());
  }

  /** Returns the section {@code upgrade} of {@code SENTINEL TOPOLOGY}. */
  static List<Object> upgrade(int acceptsForeignKeys) {
    return upgrade(
        FeatureLevel.SUPPORTED.number(), FeatureLevel.SUPPORTED.number(), acceptsForeignKeys);
  }

  static List<Object> upgrade(int level, int supportedLevel, int acceptsForeignKeys) {
    List<Object> fields = new ArrayList<>(List.of("feature-level", level));
    fields.addAll(List.of("supported-level", supportedLevel, "held", 0, "holds", 0));
    fields.addAll(List.of("waiting-for", List.of(), "missing-defaults", List.of()));
    fields.addAll(List.of("accepts-foreign-keys", acceptsForeignKeys));
    return fields;
  }

  /** Sets the reply to {@code CONFIG OVERRIDES}. */
  void override(String... namesAndValues) {
    overrides = List.of(namesAndValues);
  }

  /** Sets the reply to {@code SENTINEL PROBLEMS}, without a cause, as release 0.10 sends it. */
  void report(Problem problem) {
    List<String> fields = new ArrayList<>(List.of("code", problem.code().text()));
    fields.addAll(List.of("subject", problem.subject(), "cause", problem.cause()));
    fields.addAll(List.of("remedy", problem.remedy()));
    problems = List.of(fields);
  }

  Address address() {
    return Address.local(listener.getLocalPort());
  }

  int connections() {
    return connections.get();
  }

  /** Returns this process's entry in {@code SENTINEL TOPOLOGY}, with further fields. */
  List<Object> entry(String role, String name, boolean isAlive, Object... more) {
    List<Object> fields = new ArrayList<>(List.of("role", role, "name", name, "node", name));
    fields.addAll(List.of("ip", address().host(), "port", address().port(), "pid", 1));
    fields.addAll(List.of("alive", isAlive ? 1 : 0));
    fields.addAll(List.of(more));
    return fields;
  }

  /** Returns the entry of a shard in {@code SENTINEL TOPOLOGY}. */
  static List<Object> shard(List<Object> master, List<Object> replica) {
    List<Object> fields = new ArrayList<>(List.of("name", "shard-0", "slots", "0-16383"));
    fields.addAll(List.of("epoch", 1, "bytes", 0, "commands-per-second", 0));
    fields.addAll(List.of("master", master, "replicas", List.of(replica)));
    return fields;
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        connections.incrementAndGet();
        Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException _) {
      // The test has closed the listener.
    }
  }

  private void serve(Socket client) {
    try (client) {
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
      for (String count = in.readLine(); count != null; count = in.readLine()) {
        List<String> arguments = new ArrayList<>();
        while (arguments.size() < Integer.parseInt(count.substring(1))) {
          in.readLine();
          arguments.add(in.readLine());
        }
        if (script != null) {
          String reply = encode(script.apply(String.join(" ", arguments)));
          client.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
        }
      }
    } catch (IOException _) {
      // The client has disconnected.
    }
  }

  private static String encode(Object reply) {
    return switch (reply) {
      case ErrorReply(String message) -> "-" + message + "\r\n";
      case Integer number -> ":" + number + "\r\n";
      case List<?> items ->
          items.stream()
              .map(ScriptedProcess::encode)
              .collect(Collectors.joining("", "*" + items.size() + "\r\n", ""));
      default -> "+" + reply + "\r\n";
    };
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
