package io.vedette.cli.importer.connection;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * A source or target server of an import.
 *
 * @param role "source" or "target", for messages
 * @param log receives messages for the operator
 */
public record ImportEndpoint(
    String role, Address address, ClientAccess access, Consumer<String> log) {
  /** Longer than a failover takes, during which a proxy holds commands back. */
  private static final int READ_TIMEOUT_MS = 30_000;

  /** Opens a connection whose strings hold one byte per char. */
  public RespClient connect() throws IOException {
    RespClient client = RespClient.connect(address, READ_TIMEOUT_MS, access).withBytes();
    return role.equals("target") ? client.readFromMasters() : client;
  }

  public void reportLoss(IOException cause) {
    log.accept("lost a connection to " + this + " (" + cause.getMessage() + "); reconnecting");
  }

  public String describeFailure(IOException cause) {
    return "connection to " + this + " failed: " + cause.getMessage();
  }

  @Override
  public String toString() {
    return "the " + role + " at " + address;
  }
}
