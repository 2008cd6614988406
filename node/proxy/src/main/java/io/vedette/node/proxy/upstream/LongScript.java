package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingQueue;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.node.proxy.upstream.queue.StoredRequest;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the long script that occupies a shared upstream connection. The master cannot reject the
 * commands behind it, because its replies are ordered. It sends a push frame instead, and executes
 * none of them; see {@link ProxyCommands#BUSY_PUSH}.
 */
final class LongScript {
  private static final Logger LOG = LoggerFactory.getLogger("Proxy");
  private static final byte[] HEAD =
      ReplyBytes.ascii(
          ">3\r\n$" + ProxyCommands.BUSY_PUSH.length() + "\r\n" + ProxyCommands.BUSY_PUSH + "\r\n");

  private final int position;
  private final Requester client;
  private final String error;

  /** Reads the master's push frame. */
  LongScript(PendingQueue queue, byte[] bytes, int from, int to) {
    int index = 0;
    long repliesAhead = ReplyBytes.numberOf(bytes, from + HEAD.length);
    while (repliesAhead > queue.get(index).attempt().repliesToSkip()) {
      repliesAhead -= queue.get(index++).attempt().repliesToSkip() + 1;
    }
    int errorFrom = ReplyBytes.afterLine(bytes, from + HEAD.length) + 1;
    position = index;
    client = queue.get(index).client();
    error = new String(bytes, errorFrom, to - errorFrom - 2, StandardCharsets.UTF_8);
  }

  /** Logs the script's client, and names it to the master, which sees only the proxy. */
  void reportClient(ShardState shard) {
    if (client == null) {
      return;
    }
    LOG.warn("The master of {} is busy with a script of {}", shard.name(), client.describe());
    if (shard.target() != null) {
      byte[] request =
          CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.CALLER, client.describe());
      shard.ask(shard.target().endpoint(), 2, request, _ -> {});
    }
  }

  static boolean isBusyPush(byte[] bytes, int from, int to) {
    return ReplyBytes.startsWith(HEAD, bytes, from, to);
  }

  /** Returns the script's index in the queue, as of the push frame. */
  int position() {
    return position;
  }

  /** As in Redis, the commands that the script's own client has pipelined run after it. */
  boolean rejects(PendingCommand command) {
    return !command.isOwn() && command.client() != client;
  }

  /** Returns the error with which the master would have answered a command. */
  String errorFor(PendingCommand command) {
    return isExec(command.request()) ? ShardError.EXEC_REFUSED_PREFIX + error : error;
  }

  private static boolean isExec(StoredRequest request) {
    if (request.leadingReplies() == 0) {
      return false;
    }
    CommandBatch block = request.commands();
    return RespArrayBuilder.text(block.copy(block.size() - 1, 0, Integer.MAX_VALUE)).equals("EXEC");
  }
}
