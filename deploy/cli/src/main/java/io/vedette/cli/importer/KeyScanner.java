package io.vedette.cli.importer;

import io.vedette.cli.client.CommandChannel;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import java.util.List;
import java.util.function.Consumer;

/** Iterates over all keys of a database with SCAN. */
final class KeyScanner {
  /** Few enough for their values to fit into memory, and enough to amortize a round trip. */
  static final int BATCH_KEYS = 200;

  private KeyScanner() {}

  /** Shows keys, some at a time; one may come twice. */
  static void each(CommandChannel server, int database, Consumer<List<String>> keys) {
    some(server, database, Long.MAX_VALUE, keys);
  }

  /**
   * The same until at least so many were shown; says how many. Their order is as good as random.
   */
  static long some(CommandChannel server, int database, long enough, Consumer<List<String>> keys) {
    long shown = 0;
    String cursor = "0";
    do {
      Reply reply =
          server
              .ask(
                  database, List.of(List.of("SCAN", cursor, "COUNT", Integer.toString(BATCH_KEYS))))
              .getFirst();
      if (reply instanceof Reply.Failure(String message)) {
        throw new ClusterException("SCAN: " + message);
      }
      cursor = reply.items().get(0).text();
      List<String> found = reply.items().get(1).items().stream().map(Reply::text).toList();
      if (!found.isEmpty()) {
        keys.accept(found);
        shown += found.size();
      }
    } while (!cursor.equals("0") && shown < enough);
    return shown;
  }
}
