package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.codec.BufferedRequest;
import io.vedette.protocol.resp.CommandBatch;
import java.util.List;

/**
 * A command, or all commands of a transaction, that must be executed atomically on several shards.
 *
 * @param requests the commands as RESP
 * @param isTransaction whether the reply is an array of all replies, or that of the only command
 * @param writes whether they may change anything
 * @param callsScripts whether one of them calls a script
 * @param found undeclared keys that the scripts are known to need
 * @param watched the keys that must not have changed since WATCH; null if there are none
 * @param groupableCount the number of commands if they may share a request with the client's next
 *     ones; otherwise 0
 */
public record CrossShardCommands(
    byte[] requests,
    boolean isTransaction,
    boolean writes,
    boolean callsScripts,
    List<byte[]> found,
    WatchConnections watched,
    int groupableCount) {

  /** Whether this is a transaction with a PUBLISH. */
  public boolean publishes() {
    return isTransaction && BufferedRequest.publishes(CommandBatch.wrap(requests));
  }

  /** One command that names all its keys. */
  public CrossShardCommands(byte[] request, boolean writes) {
    this(request, false, writes, false, List.of(), null, 0);
  }
}
