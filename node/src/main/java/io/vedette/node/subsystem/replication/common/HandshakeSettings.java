package io.vedette.node.subsystem.replication.common;

import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.DatabaseCheck;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The values that a replica sends to its master in the handshake.
 *
 * @param user for AUTH, {@code masteruser}; empty for the default user
 * @param password for AUTH, {@code masterauth}; empty for none
 * @param listeningPort the replica's own port
 * @param announcedHost the address it wants to be known by; empty for the connection's
 * @param runId the replica's own run id
 * @param node the name of its node; empty outside a cluster
 * @param knownEpoch the newest epoch that the replica knows; 0 when it runs without sentinels
 * @param slots the slots to replicate; empty for all keys
 * @param historyPath the histories that the replica's data come from; empty if it has none
 */
public record HandshakeSettings(
    String user,
    String password,
    int listeningPort,
    String announcedHost,
    String runId,
    String node,
    long knownEpoch,
    Optional<Replconf.Slots> slots,
    String historyPath,
    DatabaseCheck database) {

  /** Returns the AUTH command; empty if there is no password. */
  private byte[] login() {
    if (password.isEmpty()) {
      return new byte[0];
    }
    return user.isEmpty()
        ? CommandText.of("AUTH", password)
        : CommandText.of("AUTH", user, password);
  }

  /** Returns the commands that identify the database and the user. Each has one reply. */
  public List<byte[]> identification() {
    byte[] check = database.isRequired() ? CommandText.of(database.command()) : new byte[0];
    return Stream.of(check, login()).filter(command -> command.length > 0).toList();
  }

  public HandshakeSettings withoutNode() {
    return new HandshakeSettings(
        user,
        password,
        listeningPort,
        announcedHost,
        runId,
        "",
        knownEpoch,
        slots,
        historyPath,
        database);
  }

  /** Omits the password, to keep it out of logs. */
  @Override
  public String toString() {
    return "HandshakeSettings[port=" + listeningPort + ", epoch=" + knownEpoch + "]";
  }
}
