package io.vedette.control;

import io.vedette.control.wire.PeerQueries;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes one cluster process. A sentinel sends these to a host that is about to join.
 *
 * @param role {@code node}, {@code proxy} or {@code sentinel}
 * @param endpoint the address that clients connect to
 */
public record ProcessDescriptor(
    String role, String name, Endpoint control, Endpoint endpoint, boolean isAlive) {
  /** The subject of the query to a sentinel. */
  public static final String SUBJECT = "processes";

  private static final int FIELDS = 5;

  /**
   * Registers the handlers for joining hosts, which must know the cluster secret, and for members,
   * which ask for the processes of one role.
   */
  public static void registerQuery(
      PeerQueries queries, Supplier<CompletionStage<List<ProcessDescriptor>>> processes) {
    queries.registerConfidentialHandler(
        SUBJECT, () -> processes.get().thenApply(all -> encode(all.stream())));
    queries.answer(
        SUBJECT,
        role ->
            processes
                .get()
                .thenApply(all -> encode(all.stream().filter(it -> it.role.equals(role)))));
  }

  private static String encode(Stream<ProcessDescriptor> processes) {
    return processes.map(ProcessDescriptor::text).collect(Collectors.joining("\n"));
  }

  private String text() {
    return String.format(Locale.ROOT, "%s %s %s %s %b", role, name, control, endpoint, isAlive);
  }

  /** Parses the reply to the query. */
  public static List<ProcessDescriptor> parse(String answer) {
    return answer.lines().map(line -> line.split(" ", FIELDS)).map(ProcessDescriptor::of).toList();
  }

  private static ProcessDescriptor of(String[] fields) {
    return new ProcessDescriptor(
        fields[0],
        fields[1],
        Endpoint.parse(fields[2]),
        Endpoint.parse(fields[3]),
        Boolean.parseBoolean(fields[4]));
  }
}
