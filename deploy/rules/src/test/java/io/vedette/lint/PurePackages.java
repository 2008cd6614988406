package io.vedette.lint;

import io.vedette.lint.SourceTree.Source;
import java.util.List;

/**
 * Lists the packages that contain only logic: no Akka, Netty, clocks, randomness, files or threads.
 * Classes named {@code *Actor, *Adapter, *Guardian, *Main} are the thin I/O shell around that logic
 * and are exempt. So are {@code MasterLink} and {@code ReplicaLink}, the two ends of a replication
 * connection.
 */
final class PurePackages {
  /** Package prefixes, all below {@code io.vedette}. */
  private static final List<String> PREFIXES =
      List.of(
          "io.vedette.protocol.resp",
          "io.vedette.auth.acl",
          "io.vedette.auth.login",
          "io.vedette.protocol.command",
          "io.vedette.protocol.confirm",
          "io.vedette.protocol.health",
          "io.vedette.protocol.slot",
          "io.vedette.protocol.stats",
          "io.vedette.protocol.topology",
          "io.vedette.protocol.psync",
          "io.vedette.protocol.rdb",
          "io.vedette.protocol.aof",
          "io.vedette.store",
          "io.vedette.node.log",
          "io.vedette.node.stats",
          "io.vedette.node.engine.blocking",
          "io.vedette.sentinel.monitor",
          "io.vedette.sentinel.view",
          "io.vedette.sentinel.election",
          "io.vedette.sentinel.failover",
          "io.vedette.sentinel.consensus",
          "io.vedette.sentinel.redis.core");

  private PurePackages() {}

  static boolean isPure(Source source) {
    return PREFIXES.stream()
            .anyMatch(prefix -> source.path().contains(prefix.replace('.', '/') + "/"))
        && !isShell(source.simpleName());
  }

  /** Whether a class of this name may import Akka. */
  static boolean isShell(String simpleName) {
    return simpleName.matches(".*(Actor|Adapter|Guardian|Main)|MasterLink|ReplicaLink");
  }
}
