package io.vedette.cli.importer;

import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.cli.importer.replication.Spool;
import io.vedette.cli.importer.source.SourceMaster;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.resp.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The checks that run before an import copies or changes anything. */
final class ImportChecks {
  private ImportChecks() {}

  static void run(ImportContext context) {
    if (!context.options().scans()) {
      Spool.checkWritable(context.options().spool());
    }
    String probeKey = "vedette:import:" + UUID.randomUUID();
    context.source().masters().forEach(master -> checkReads(master.client(), probeKey));
    checkReads(context.target(), probeKey);
    checkDistinct(context, probeKey);
    checkDatabases(context);
    long present = context.target().keyCount();
    if (present > 0 && !context.options().replaces()) {
      throw ClusterException.format(
          "%s already has %,d keys; use --replace to overwrite keys with the same name",
          context.target().endpoint(), present);
    }
  }

  private static void checkReads(ReconnectingClient server, String key) {
    server.require("SCAN", "0", "COUNT", "1");
    for (String name : List.of("DUMP", "TYPE", "PTTL", "EXISTS")) {
      // The key may belong to another master, or be outside the user's key patterns.
      if (server.call(name, key) instanceof Reply.Failure failure
          && !failure.is(ErrorCode.MOVED)
          && !failure.message().contains(" key")) {
        throw new ClusterException(
            server.endpoint()
                + " rejected "
                + name
                + ", which the import needs: "
                + failure.message());
      }
    }
  }

  private static void checkDistinct(ImportContext context, String key) {
    ReconnectingClient target = context.target();
    target.require("SET", key, "1", "PX", "60000");
    try {
      for (SourceMaster master : context.source().masters()) {
        if (master.client().call("EXISTS", key).text().equals("1")) {
          throw new ClusterException(
              master.endpoint() + " and " + target.endpoint() + " are the same database");
        }
      }
    } finally {
      target.require("DEL", key);
    }
  }

  private static void checkDatabases(ImportContext context) {
    for (int database : context.source().databases()) {
      if (context.target().ask(database, List.of(List.of("DBSIZE"))).getFirst()
              instanceof Reply.Failure(String message)
          && database > 0) {
        throw new ClusterException(
            context.target().endpoint()
                + " rejected database "
                + database
                + ", which has keys on the source (check its databases directive): "
                + message);
      }
    }
  }

  /** Returns why keys cannot be read together with the replication offset, if they cannot. */
  static Optional<String> findReplicationObstacle(SourceMaster master) {
    // A rejected EXEC may leave the connection inside the transaction.
    try (ReconnectingClient probe = new ReconnectingClient(master.endpoint())) {
      List<Reply> replies =
          probe.ask(0, List.of(List.of("MULTI"), List.of("INFO", "replication"), List.of("EXEC")));
      return replies.stream()
          .filter(Reply.Failure.class::isInstance)
          .map(Reply::text)
          .findFirst()
          .or(() ->
              replies.getLast().items().stream()
                      .anyMatch(info -> info.text().contains("master_repl_offset:"))
                  ? Optional.empty()
                  : Optional.of(master.endpoint() + " reports no replication offset"));
    }
  }
}
