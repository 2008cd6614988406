package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.protocol.resp.ErrorCode;
import java.io.IOException;
import java.util.List;

/**
 * One shard copy's reply to {@code ROLE}.
 *
 * @param role {@code master}, {@code slave}, or the reason why the query failed
 * @param linkUp for a replica: whether it is in sync with its master and receives its stream
 * @param offsetBytes its replication offset
 * @param onlineReplicas for a master: replicas that receive its stream
 */
public record CopyInfo(
    Address address,
    boolean reachable,
    String role,
    boolean linkUp,
    long offsetBytes,
    int onlineReplicas) {
  private static final int TIMEOUT_MS = 2000;
  private static final String BUSY = "busy with a script";

  /** Queries the copy. A connection failure is returned as a result, not thrown. */
  public static CopyInfo ask(Address copy, ClientAccess access) {
    try (RespClient client = RespClient.connect(copy, TIMEOUT_MS, access)) {
      return read(copy, client.call("ROLE"));
    } catch (IOException e) {
      return new CopyInfo(copy, false, "down: " + e.getMessage(), false, 0, 0);
    }
  }

  /**
   * Reads {@code [master, offset, [[ip, port, offset]...]]}, which lists the replicas that are
   * online, or {@code [slave, ip, port, state, offset]}.
   */
  static CopyInfo read(Address copy, Reply answer) {
    List<Reply> role = answer.items();
    if (role.size() == 3 && role.getFirst().is("master")) {
      return new CopyInfo(
          copy, true, "master", false, offset(role.get(1)), role.get(2).items().size());
    }
    if (role.size() == 5 && role.getFirst().is("slave")) {
      return new CopyInfo(copy, true, "slave", role.get(3).is("connected"), offset(role.get(4)), 0);
    }
    String reason = answer.is(ErrorCode.BUSY) ? BUSY : "unknown role: " + answer.text();
    return new CopyInfo(copy, true, reason, false, 0, 0);
  }

  /** A replica that has never synchronized reports -1. */
  private static long offset(Reply reply) {
    return Math.max(0, Long.parseLong(reply.text()));
  }

  /** Whether a long script has prevented the answer. */
  boolean isBusy() {
    return role.equals(BUSY);
  }

  public boolean isMaster() {
    return role.equals("master");
  }

  /** Whether the copy is a replica whose link to its master is up. */
  public boolean follows() {
    return role.equals("slave") && linkUp;
  }
}
