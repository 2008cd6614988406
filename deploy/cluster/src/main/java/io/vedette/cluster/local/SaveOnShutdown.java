package io.vedette.cluster.local;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.Parallel;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Makes nodes save their data on shutdown. {@code up} writes this setting to their configuration.
 * Nodes that an earlier release started without it receive it just before they are stopped.
 */
final class SaveOnShutdown {
  static final String DIRECTIVE = "shutdown-on-sigterm";
  static final String VALUE = "save";
  private static final String NOT_CONFIGURED = "default";
  private static final int TIMEOUT_MS = 2000;

  private SaveOnShutdown() {}

  /** Configures each reachable shard copy that lacks the setting. */
  static void ask(ClusterStateFile state) {
    List<Address> copies =
        state.members(ProcessRole.NODE).stream()
            .filter(node -> node.id().isAlive())
            .flatMap(node -> copies(node, state.shards()).stream())
            .toList();
    ClientAccess access = state.access();
    Parallel.each(copies, copy -> ask(copy, access));
  }

  private static List<Address> copies(Running node, int shards) {
    int first = node.member().port();
    return IntStream.range(first, first + shards).mapToObj(Address::local).toList();
  }

  private static boolean ask(Address copy, ClientAccess access) {
    try (RespClient client = RespClient.connect(copy, TIMEOUT_MS, access)) {
      List<Reply> configReply = client.call("CONFIG", "GET", DIRECTIVE).items();
      return configReply.size() == 2
          && configReply.get(1).is(NOT_CONFIGURED)
          && client.call("CONFIG", "SET", DIRECTIVE, VALUE).is("OK");
    } catch (IOException _) {
      return false;
    }
  }
}
