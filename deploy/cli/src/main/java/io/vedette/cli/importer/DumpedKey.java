package io.vedette.cli.importer;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.client.Reply;
import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.RdbFormat;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The value and TTL of a key, as read from a server.
 *
 * @param key the key, one char per byte
 * @param bytes a string value or a DUMP payload; null if the key does not exist
 * @param isPayload whether {@code bytes} is a DUMP payload
 * @param leftMs remaining time to live; negative if the key does not expire
 */
record DumpedKey(String key, byte[] bytes, boolean isPayload, long leftMs) {
  /** Reads several keys at once. Strings come by MGET, which spares the server compressing them. */
  static List<DumpedKey> read(CommandChannel server, int database, List<String> keys) {
    // A Redis Cluster refuses keys of several slots; then all come by DUMP.
    List<Reply> strings = askOfAll(server, database, "MGET", keys).items();
    IntPredicate isString = i -> i < strings.size() && strings.get(i) instanceof Reply.Text;
    List<List<String>> questions = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      if (!isString.test(i)) {
        questions.add(List.of("DUMP", keys.get(i)));
      }
      questions.add(List.of("PTTL", keys.get(i)));
    }
    Iterator<Reply> answers = server.ask(database, questions).iterator();
    List<DumpedKey> values = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      Reply value = isString.test(i) ? strings.get(i) : answers.next();
      values.add(of(keys.get(i), value, !isString.test(i), answers.next()));
    }
    return values;
  }

  /** The reply to one command with all these keys. */
  static Reply askOfAll(CommandChannel server, int database, String command, List<String> keys) {
    List<String> words = new ArrayList<>(keys);
    words.addFirst(command);
    return server.ask(database, List.of(words)).getFirst();
  }

  private static DumpedKey of(String key, Reply value, boolean isPayload, Reply left) {
    if (value instanceof Reply.Failure(String message)) {
      throw new ClusterException("DUMP " + key + ": " + message);
    }
    if (!(left instanceof Reply.Number(long ms))) {
      throw new ClusterException("PTTL " + key + ": " + left.text());
    }
    // Below -1 it has gone since its value was read.
    return value instanceof Reply.Text(String text) && ms >= -1
        ? new DumpedKey(key, SnapshotImport.word(text), isPayload, ms)
        : missing(key);
  }

  private static DumpedKey missing(String key) {
    return new DumpedKey(key, null, false, -1);
  }

  boolean exists() {
    return bytes != null;
  }

  /** As it is to be here: missing, if it is a module's. */
  DumpedKey without(ModuleData modules) {
    return isPayload && modules.skipsValue(SnapshotImport.word(key), bytes) ? missing(key) : this;
  }

  /** The value as DUMP answers it. */
  byte[] payload() {
    return isPayload
        ? bytes
        : DumpPayload.of(
            RdbFormat.TYPE_STRING, false, out -> out.writeString(bytes, 0, bytes.length));
  }
}
