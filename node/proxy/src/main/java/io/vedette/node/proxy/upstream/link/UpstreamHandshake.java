package io.vedette.node.proxy.upstream.link;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Topology;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;

/**
 * Writes the handshake of a connection to a shard: the database, the password, the RESP version,
 * and the shard and epoch whose master the proxy expects. Every command of the handshake must
 * succeed.
 */
public final class UpstreamHandshake {
  private final String proxyName;
  private final Supplier<String> masterAuth;
  private final boolean toVedette;
  private final Set<String> shardsRefusingLogin = new ConcurrentSkipListSet<>();

  /**
   * @param proxyName name of this proxy
   * @param masterAuth password towards the shards; empty for none
   * @param toVedette whether the shards know {@link ProxyCommands}; a plain Redis does not
   */
  public UpstreamHandshake(String proxyName, Supplier<String> masterAuth, boolean toVedette) {
    this.proxyName = proxyName;
    this.masterAuth = masterAuth;
    this.toVedette = toVedette;
  }

  /** Writes the handshake for a new connection; returns the number of commands. */
  public int write(ReplyBuffer out, ShardTarget target, SocketOwner owner, Topology topology) {
    DatabaseCheck database = DatabaseCheck.of(topology);
    return (database.isRequired() ? line(out, database.command()) : 0)
        + login(out, owner)
        + (owner.wantsMaster() ? sendIdentification(out, target) : 0);
  }

  /** Records the error with which a shard has rejected the handshake. Thread-safe. */
  public void onRejected(String shard, String error) {
    Refusal refusal = Refusal.parse(error);
    if (refusal.is(ErrorCode.WRONGPASS) || refusal.is(ErrorCode.NOAUTH)) {
      shardsRefusingLogin.add(shard);
    }
  }

  public void onAccepted(String shard) {
    shardsRefusingLogin.remove(shard);
  }

  /** Returns a phrase for the operator if shards reject the password. Thread-safe. */
  public Optional<String> warning() {
    String shards = String.join(", ", shardsRefusingLogin);
    return shards.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "cannot log in to "
                + shards
                + "; set its 'masterauth' to the nodes' password, and restart it");
  }

  /** Writes the login commands, which any copy accepts; returns their number. */
  private int login(ReplyBuffer out, SocketOwner owner) {
    int lines = 0;
    String password = masterAuth.get();
    if (!password.isEmpty()) {
      lines += line(out, "AUTH", password);
    }
    // A shard answers HELLO even while a script is running.
    String version = Integer.toString(owner.protocol());
    return lines + line(out, "HELLO", version, "SETNAME", owner.clientName(proxyName));
  }

  /**
   * Writes the repeated handshake after a refusal; returns the number of commands. It selects
   * database 0, because a pipelined SELECT may have been refused too.
   */
  public int writeAgain(ReplyBuffer out, ShardTarget target) {
    return sendIdentification(out, target) + line(out, "SELECT", "0");
  }

  private int sendIdentification(ReplyBuffer out, ShardTarget target) {
    return toVedette
        ? line(
            out,
            ProxyCommands.VEDETTE,
            ProxyCommands.PROXY,
            proxyName,
            target.shard(),
            Long.toString(target.epoch()))
        : 0;
  }

  private static int line(ReplyBuffer out, String... words) {
    out.array(words.length);
    for (String word : words) {
      out.bulk(word.getBytes(StandardCharsets.ISO_8859_1));
    }
    return 1;
  }
}
