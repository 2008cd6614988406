package io.vedette.node.proxy.gather;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sends a CONFIG command to every node of the database. One shard copy per node receives it,
 * because the copies on a node share their configuration. One node is asked first; if it rejects
 * the command, the others are not asked.
 */
public final class NodeBroadcast {
  private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);

  /** The RESP version of the requests. Either would do, since the reply is a string or an error. */
  private static final int PROTOCOL = 2;

  /** A silent node consents, so that it hardly delays the change on the others. */
  private static final long CHECK_TIMEOUT_MS = 500;

  private record Asked(String node, int shard, Endpoint copy) {
    String refused(byte[] reply) {
      String error = new String(reply, 1, reply.length - 3, StandardCharsets.UTF_8);
      return node + " at " + copy + " (" + error.replaceFirst("^[A-Z]+ ", "") + ")";
    }
  }

  private final ProxyCore core;
  private final PendingCommand place;
  private final byte[] request;
  private final List<Asked> nodes;
  private final Optional<Consumer<byte[]>> publishAction;
  private final List<String> refusals = new ArrayList<>();
  private int missing;
  private byte[] checkRefusal;

  private NodeBroadcast(
      ProxyCore core,
      PendingCommand place,
      byte[] request,
      Optional<Consumer<byte[]>> publishAction) {
    this.publishAction = publishAction;
    this.core = core;
    this.place = place;
    this.request = request;
    this.nodes = nodes(core);
  }

  /**
   * Replies OK once all nodes have. The client's next commands wait for that.
   *
   * @param publishAction gets the reply of the first node if that accepts, to publish the change
   *     for unreachable nodes
   */
  public static void ask(
      ProxyCore core,
      ProxySession session,
      byte[] request,
      Optional<Consumer<byte[]>> publishAction) {
    new NodeBroadcast(core, session.begin(Kind.READ, 0), request, publishAction).begin();
    session.pauseUntilAnswered();
  }

  /**
   * Like {@link #ask}, unless a node refuses the check, which all nodes get first. The first node's
   * consent is not enough for a value that depends on each node's resources.
   */
  public static void checkAndAsk(
      ProxyCore core,
      ProxySession session,
      byte[] check,
      byte[] request,
      Optional<Consumer<byte[]>> publishAction) {
    new NodeBroadcast(core, session.begin(Kind.READ, 0), request, publishAction).check(check);
    session.pauseUntilAnswered();
  }

  private void check(byte[] check) {
    missing = nodes.size();
    for (Asked node : nodes) {
      core.shard(node.shard).ask(node.copy, PROTOCOL, check, CHECK_TIMEOUT_MS, this::onChecked);
    }
  }

  private void onChecked(byte[] reply) {
    if (checkRefusal == null && ShardError.isRefusedSetting(reply)) {
      checkRefusal = reply;
    }
    if (--missing > 0) {
      return;
    }
    if (checkRefusal == null) {
      begin();
    } else {
      place.answer(checkRefusal);
    }
  }

  /** Returns one copy per node, starting with the first shard's master. */
  private static List<Asked> nodes(ProxyCore core) {
    Map<String, Asked> byName = new LinkedHashMap<>();
    List<Shard> shards = core.routing().topology().shards();
    for (int i = 0; i < shards.size(); i++) {
      List<CopyLocation> copies = new ArrayList<>(List.of(shards.get(i).masterCopy()));
      copies.addAll(shards.get(i).replicas());
      for (CopyLocation copy : copies) {
        byName.putIfAbsent(copy.node(), new Asked(copy.node(), i, copy.endpoint()));
      }
    }
    return List.copyOf(byName.values());
  }

  private void begin() {
    Asked first = nodes.getFirst();
    core.shard(first.shard)
        .ask(
            first.copy,
            PROTOCOL,
            request,
            reply -> {
              if (reply[0] != '-') {
                publishAction.ifPresent(action -> action.accept(reply));
              }
              if (reply[0] == '-') {
                place.answer(reply);
              } else if (nodes.size() == 1) {
                place.answer(OK);
              } else {
                sendToOtherNodes();
              }
            });
  }

  private void sendToOtherNodes() {
    missing = nodes.size() - 1;
    for (Asked node : nodes.subList(1, nodes.size())) {
      core.shard(node.shard).ask(node.copy, PROTOCOL, request, reply -> onReply(node, reply));
    }
  }

  /** Whether the node has missed the request, but will apply the published change. */
  private static boolean isMissed(byte[] reply) {
    return new String(reply, StandardCharsets.UTF_8).startsWith(ShardState.UNREACHED);
  }

  private void onReply(Asked node, byte[] reply) {
    if (reply[0] == '-' && !(publishAction.isPresent() && isMissed(reply))) {
      refusals.add(node.refused(reply));
    }
    if (--missing > 0) {
      return;
    }
    if (refusals.isEmpty()) {
      place.answer(OK);
    } else {
      place.fail(
          "ERR the command succeeded on "
              + (nodes.size() - refusals.size())
              + " of "
              + nodes.size()
              + " nodes; it failed on "
              + String.join(", ", refusals));
    }
  }
}
