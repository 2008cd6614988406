package io.vedette.node.subsystem.acl;

import io.vedette.auth.acl.Users;
import io.vedette.auth.file.AclFile;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.runtime.config.ConfigSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores ACL users in the file named by {@code aclfile}, one line per user. Only the file's owner
 * may read it.
 */
public record UserFile(Users users, Path path) implements UserStore {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /** Returns the configured ACL file, if any. */
  public static Optional<UserStore> of(Users users, ConfigSet config) {
    String name = config.get(AccessDirectives.ACL_FILE);
    return name.isEmpty()
        ? Optional.empty()
        : Optional.of(new UserFile(users, config.get(ServerDirectives.DIR).resolve(name)));
  }

  @Override
  public void load() throws IOException {
    new AclFile(path).loadInto(users);
  }

  @Override
  public void save() throws IOException {
    try {
      new AclFile(path).save(users);
    } catch (IOException e) {
      LOG.warn("ACL SAVE failed: {}", e.toString());
      throw e;
    }
  }
}
