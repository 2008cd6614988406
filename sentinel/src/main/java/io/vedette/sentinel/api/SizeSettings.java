package io.vedette.sentinel.api;

import static io.vedette.protocol.topology.DatabaseSize.MAX_REPLICAS;
import static io.vedette.protocol.topology.DatabaseSize.NAMES;
import static io.vedette.protocol.topology.DatabaseSize.NODES;
import static io.vedette.protocol.topology.DatabaseSize.REPLICAS;
import static io.vedette.protocol.topology.DatabaseSize.SHARDS;

import io.vedette.control.message.Role;
import io.vedette.control.wire.PeerQueries;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.view.SentinelViews;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reads and changes the number of nodes, shards and replicas; see {@link DatabaseSize}. */
public final class SizeSettings {
  static final String OK = "OK";

  private final SentinelControl control;

  public SizeSettings(SentinelControl control) {
    this.control = control;
  }

  /** Registers the query handlers. The forwarding process has already authorized the client. */
  public void answer(PeerQueries queries) {
    queries.answer(
        DatabaseSize.TELL,
        _ -> {
          CompletableFuture<String> told = new CompletableFuture<>();
          control.query(
              SizeSettings::of,
              values -> {
                StringBuilder lines = new StringBuilder();
                values.forEach((name, value) -> lines.append(name + " " + value + "\n"));
                told.complete(lines.toString());
              });
          return told;
        });
    queries.answer(
        DatabaseSize.CHANGE,
        text -> {
          CompletableFuture<String> answer = new CompletableFuture<>();
          String[] words = text.split(" ", 2);
          change(words[0], words[1], answer::complete);
          return answer;
        });
  }

  /** Returns the current values by name. */
  static Map<String, String> of(SentinelViews views) {
    Map<String, String> values = new LinkedHashMap<>();
    long nodes =
        views.processes().stream()
            .filter(process -> process.role() == Role.NODE && process.alive())
            .count();
    values.put(NODES, Long.toString(nodes));
    values.put(REPLICAS, Integer.toString(views.replicas()));
    values.put(SHARDS, Integer.toString(views.topology().shards().size()));
    return values;
  }

  /**
   * Changes one setting.
   *
   * @param answer receives {@value #OK} or an error reply
   */
  public void change(String name, String value, Consumer<String> answer) {
    int number = number(value);
    switch (name) {
      case REPLICAS -> {
        if (number < 0 || number > MAX_REPLICAS) {
          answer.accept(outOfRange(name, 0, MAX_REPLICAS));
          return;
        }
        control.query(views -> views, views -> answer.accept(changeReplicas(number, views)));
      }
      case SHARDS -> {
        if (number < 1) {
          answer.accept(outOfRange(name, 1, Topology.MAX_SHARDS));
        } else {
          control.reshard(number, refusal -> answer.accept(refusal.map(Refusal::reply).orElse(OK)));
        }
      }
      case NODES ->
          answer.accept(
              failure(
                  NODES,
                  "the number of nodes cannot be set directly: start a node to add it, or use SENTINEL"
                      + " LEAVE to remove one"));
      default -> throw new IllegalArgumentException(name + " is not one of " + NAMES);
    }
  }

  private String changeReplicas(int replicas, SentinelViews views) {
    int nodes = Integer.parseInt(of(views).get(NODES));
    if (!views.group().hasMajority()) {
      return failure(REPLICAS, "no majority of the voting sentinels is running: start them first");
    }
    if (replicas >= nodes) {
      String need = " replicas plus a master need more than the current " + nodes + " nodes";
      return failure(REPLICAS, replicas + need + ": add a node first");
    }
    control.broadcastSetting(REPLICAS, Integer.toString(replicas));
    return OK;
  }

  private static String outOfRange(String name, int minimum, int maximum) {
    return failure(name, "argument must be between " + minimum + " and " + maximum + " inclusive");
  }

  private static String failure(String name, String reason) {
    return "ERR CONFIG SET failed (possibly related to argument '" + name + "') - " + reason;
  }

  private static int number(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      return Integer.MIN_VALUE;
    }
  }
}
