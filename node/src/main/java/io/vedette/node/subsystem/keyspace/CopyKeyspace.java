package io.vedette.node.subsystem.keyspace;

import io.vedette.runtime.config.ConfigSet;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.layout.HashSeed;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the keyspaces of a shard copy: the one that it serves and those that snapshots are loaded
 * into.
 */
public final class CopyKeyspace {
  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final int RANDOM_SEED_BYTES = 48;

  private CopyKeyspace() {}

  /** Creates an empty keyspace with the current settings. Thread-safe. */
  public static Keyspace empty(ConfigSet config) {
    int databases = config.get(ValueDirectives.DATABASES);
    if (!config.get(ValueDirectives.HASH_SEED).isEmpty()) {
      HashSeed.deriveFrom(config.get(ValueDirectives.HASH_SEED));
    }
    Keyspace keyspace =
        new Keyspace(databases, HashSeed.current(), new LazySeededRandom(), (database, key) -> {});
    ValueDirectives.take(config, keyspace.limits());
    keyspace.dropped().reportTo(text -> LOG.warn("{}", text));
    return keyspace;
  }

  /**
   * A fast, securely seeded generator whose state is too large to guess from its output. It is
   * created lazily, because that costs a tenth of the startup time.
   */
  private static final class LazySeededRandom implements RandomGenerator {

    private RandomGenerator quick;

    @Override
    public long nextLong() {
      if (quick == null) {

        quick =
            RandomGeneratorFactory.of("L128X256MixRandom")
                .create(new SecureRandom().generateSeed(RANDOM_SEED_BYTES));
      }
      return quick.nextLong();
    }
  }
}
