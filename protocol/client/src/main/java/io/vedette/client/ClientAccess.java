package io.vedette.client;

import io.vedette.protocol.topology.DatabaseCheck;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/**
 * The credentials and TLS settings for connecting to a cluster's servers.
 *
 * @param logins tried in order until the server accepts one; empty for no authentication
 * @param encryption the TLS socket factory; empty for plaintext
 * @param database the database to which a shard copy must belong
 */
public record ClientAccess(
    List<Login> logins, Optional<SSLSocketFactory> encryption, DatabaseCheck database) {
  /** No authentication and no TLS. */
  public static final ClientAccess OPEN = new ClientAccess(List.of(), Optional.empty());

  /**
   * A user's credentials.
   *
   * @param user empty for {@code default}
   */
  public record Login(String user, String password) {}

  public ClientAccess {
    logins = List.copyOf(logins);
  }

  public ClientAccess(List<Login> logins, Optional<SSLSocketFactory> encryption) {
    this(logins, encryption, DatabaseCheck.NONE);
  }

  /**
   * Returns access with a password for the user {@code default}; an empty password means no login.
   */
  public static ClientAccess password(String password) {
    return password.isEmpty()
        ? OPEN
        : new ClientAccess(List.of(new Login("", password)), Optional.empty());
  }
}
