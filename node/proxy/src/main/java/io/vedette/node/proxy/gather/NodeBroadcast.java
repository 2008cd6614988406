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

/**
 * Sends a CONFIG command to every node of the database. One shard copy per node receives it,
 * because the copies on a node share their configuration. One node is asked first; if it rejects
 * the command, the others are not asked. A change that is published skips unreachable nodes.
 */
public final class NodeBroadcast {
  private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);

  /** The RESP version of the requests. Either would do, since the reply is a string or an error. */
  private static final int PROTOCOL = 2;

  /** A silent node consents, so that it hardly delays the change on the others. */
  private static final long CHECK_TIMEOUT_MS = 500;

  /** Publishes a change to all processes, including the nodes that miss the request. */
  public interface Publisher {
    /**
     * @param reply the reply of the node that has accepted the change
     * @param onDelivered runs on the event loop when the reachable processes have the change
     */
    void publish(byte[] reply, Runnable onDelivered);
  }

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
  private final Optional<Publisher> publishAction;
  private final List<String> refusals = new ArrayList<>();
  private int missing;
  private byte[] checkRefusal;

  private NodeBroadcast(
      ProxyCore core, PendingCommand place, byte[] request, Optional<Publisher> publishAction) {
    this.publishAction = publishAction;
    this.core = core;
    this.place = place;
    this.request = request;
    this.nodes = nodes(core);
  }

  /**
   * Replies OK once all nodes have. The client's next commands wait for that.
   *
   * @param publishAction runs if the first node accepts; empty if the change must reach every node
   */
  public static void ask(
      ProxyCore core, ProxySession session, byte[] request, Optional<Publisher> publishAction) {
    new NodeBroadcast(core, session.begin(Kind.READ, 0), request, publishAction).askFirst(0);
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
      Optional<Publisher> publishAction) {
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
      askFirst(0);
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

  private void askFirst(int index) {
    Asked node = nodes.get(index);
    core.shard(node.shard).ask(node.copy, PROTOCOL, request, reply -> onFirstReply(index, reply));
  }

  private void onFirstReply(int index, byte[] reply) {
    List<Asked> others = nodes.subList(index + 1, nodes.size());
    if (reply[0] != '-') {
      missing = others.size() + 1;
      publishAction.ifPresentOrElse(it -> it.publish(reply, this::onPartDone), this::onPartDone);
      for (Asked node : others) {
        core.shard(node.shard).ask(node.copy, PROTOCOL, request, its -> onReply(node, its));
      }
    } else if (isMissed(reply) && !others.isEmpty()) {
      askFirst(index + 1);
    } else {
      place.answer(reply);
    }
  }

  /** Whether the node has missed the request, but will apply the published change. */
  private boolean isMissed(byte[] reply) {
    return publishAction.isPresent()
        && new String(reply, StandardCharsets.UTF_8).startsWith(ShardState.UNREACHED);
  }

  private void onReply(Asked node, byte[] reply) {
    if (reply[0] == '-' && !isMissed(reply)) {
      refusals.add(node.refused(reply));
    }
    onPartDone();
  }

  private void onPartDone() {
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
