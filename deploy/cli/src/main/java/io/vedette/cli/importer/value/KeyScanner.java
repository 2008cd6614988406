package io.vedette.cli.importer.value;

import io.vedette.cli.client.CommandChannel;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Iterates over all keys of a database with SCAN. */
public final class KeyScanner {
  /** Few enough for their values to fit into memory, and enough to amortize a round trip. */
  public static final int BATCH_KEYS = 200;

  /** The batch size with a pattern. It is larger, because few of the scanned keys usually match. */
  private static final int FILTERED_BATCH_KEYS = 2_000;

  private KeyScanner() {}

  /** Delivers all keys in batches. A key may be delivered twice. */
  public static void each(CommandChannel server, int database, Consumer<List<String>> keys) {
    some(server, database, Long.MAX_VALUE, keys);
  }

  /** Delivers at least {@code enough} keys in a nearly random order, and returns their number. */
  public static long some(
      CommandChannel server, int database, long enough, Consumer<List<String>> keys) {
    return scan(server, database, List.of("COUNT", Integer.toString(BATCH_KEYS)), enough, keys);
  }

  /** Delivers the keys that match a glob-style pattern. A key may be delivered twice. */
  public static void matching(
      CommandChannel server, int database, String pattern, Consumer<List<String>> keys) {
    List<String> options =
        List.of("MATCH", pattern, "COUNT", Integer.toString(FILTERED_BATCH_KEYS));
    scan(server, database, options, Long.MAX_VALUE, keys);
  }

  private static long scan(
      CommandChannel server,
      int database,
      List<String> options,
      long enough,
      Consumer<List<String>> keys) {
    long delivered = 0;
    String cursor = "0";
    do {
      List<String> command = Stream.concat(Stream.of("SCAN", cursor), options.stream()).toList();
      Reply reply = server.ask(database, List.of(command)).getFirst();
      if (reply instanceof Reply.Failure(String message)) {
        throw new ClusterException("SCAN: " + message);
      }
      cursor = reply.items().get(0).text();
      List<String> found = reply.items().get(1).items().stream().map(Reply::text).toList();
      if (!found.isEmpty()) {
        keys.accept(found);
        delivered += found.size();
      }
    } while (!cursor.equals("0") && delivered < enough);
    return delivered;
  }
}
