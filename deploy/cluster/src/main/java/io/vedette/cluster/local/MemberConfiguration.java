package io.vedette.cluster.local;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.ClientAccess.Login;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.DatabaseName;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.runtime.config.ByteStrings;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigLine;
import io.vedette.runtime.config.ConfigReader;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.tls.ClientIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/**
 * Derives credentials from the configuration file of a cluster process, so any user who can read
 * the file can connect. The shared secret stays valid when users and passwords change.
 *
 * @param directives the last value of each directive
 */
public record MemberConfiguration(Path file, Map<String, String> directives) {
  private static final List<String> LOOPBACK = List.of("127.0.0.1");

  /** Reads a configuration with all that it includes. */
  public static MemberConfiguration read(Path file) {
    try {
      Map<String, String> directives = new HashMap<>();
      for (ConfigLine line : ConfigReader.readFile(file)) {
        if (!line.words().isEmpty()) {
          if (line.problem() != null) {
            // An included file may hold the secret and the certificates.
            throw new ClusterException(line.source() + ": " + line.problem());
          }
          // The parser returns one char per byte.
          directives.put(line.name(), ByteStrings.decode(String.join(" ", line.arguments())));
        }
      }
      return new MemberConfiguration(file, directives);
    } catch (ConfigException e) {
      throw new ClusterException(e.getMessage(), e);
    }
  }

  /** Replaces the database's name, for a process that gets it on the command line. */
  public MemberConfiguration withDatabase(String database) {
    Map<String, String> changed = new HashMap<>(directives);
    changed.put("database", database);
    return new MemberConfiguration(file, changed);
  }

  /** Returns the credentials and TLS settings. */
  public ClientAccess access() {
    return access(directives.getOrDefault("requirepass", ""));
  }

  /**
   * @param password the initial client password, for processes without a shared secret; may be
   *     empty
   */
  ClientAccess access(String password) {
    try {
      List<Login> logins = new ArrayList<>();
      String secret = directives.get("control-secret-file");
      if (secret != null) {
        String database = directives.getOrDefault("database", DatabaseName.DEFAULT.text());
        PeerAuthentication member = PeerAuthentication.of(secret, Openness.NO, database, LOOPBACK);
        logins.add(new Login("", member.loginPassword("")));
      }
      if (!password.isEmpty()) {
        logins.add(new Login("", password));
      }
      return new ClientAccess(logins, encryption());
    } catch (ConfigException | IOException e) {
      throw new ClusterException("cannot load credentials from " + file + ": " + e.getMessage(), e);
    }
  }

  /** Uses TLS with the process's certificate if the plaintext port is disabled. */
  private Optional<SSLSocketFactory> encryption() throws IOException {
    if (!"0".equals(directives.get("port"))) {
      return Optional.empty();
    }
    String kind = directives.containsKey("tls-client-cert-file") ? "tls-client-" : "tls-";
    return Optional.of(
        new ClientIdentity(
                path("tls-ca-cert-file"),
                path(kind + "cert-file"),
                path(kind + "key-file"),
                directives.getOrDefault(kind + "key-file-pass", ""))
            .context()
            .getSocketFactory());
  }

  private Optional<Path> path(String directive) {
    return Optional.ofNullable(directives.get(directive)).map(Path::of);
  }

  /** Returns the sentinel's address; empty if the file configures another role. */
  public Optional<Address> sentinel() {
    if (!directives.containsKey("quorum")) {
      return Optional.empty();
    }
    String plain =
        directives.getOrDefault(
            "port", Integer.toString(ConnectionDirectives.DEFAULT_SENTINEL_PORT));
    String port = plain.equals("0") ? directives.getOrDefault("tls-port", "0") : plain;
    String bind =
        directives.getOrDefault("bind", ControlDirectives.BIND.defaultValue().getFirst())
            .split(" ")[0];
    String host = bind.contains("*") ? "127.0.0.1" : bind.replaceFirst("^-", "");
    return Optional.of(new Address(host, Integer.parseInt(port)));
  }
}
