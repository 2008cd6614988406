package io.vedette.node.engine.propagation;

import io.vedette.node.engine.TransactionHooks;
import io.vedette.store.event.EventClass;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.listener.ExpiryListener;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Propagates expired keys and hash fields from a master as explicit deletions. Replicas and the
 * append-only file keep them until they receive the deletion.
 */
public final class ExpiryPropagation implements ExpiryListener {
  private static final byte[] DELETE = "DEL".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] UNLINK = "UNLINK".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] DELETE_FIELDS = "HDEL".getBytes(StandardCharsets.US_ASCII);

  private final Keyspace keyspace;
  private final WriteStream stream;
  private final KeyspaceEvents events;
  private final TransactionHooks.Rollback speculation;

  public ExpiryPropagation(
      Keyspace keyspace,
      WriteStream stream,
      KeyspaceEvents events,
      TransactionHooks.Rollback speculation) {
    this.keyspace = keyspace;
    this.stream = stream;
    this.events = events;
    this.speculation = speculation;
  }

  @Override
  public void onExpired(int database, byte[] key) {
    tell(
        database,
        key,
        () -> delete(database, key),
        () -> events.emit(EventClass.EXPIRED, "expired", database, key, 0, key.length));
  }

  private void tell(int database, byte[] key, Runnable toReplicas, Runnable toSubscribers) {
    toReplicas.run();
    toSubscribers.run();
    speculation.onExpired(database, key, toReplicas, toSubscribers);
  }

  private void delete(int database, byte[] key) {
    try {
      stream.appendCommand(database, keyspace.lazyFree().expired ? UNLINK : DELETE, key);
    } catch (RuntimeException | VirtualMachineError e) {
      // This is fatal even if a read command triggered the expiry.
      throw PartialWriteError.of("the deletion of an expired key", e);
    }
  }

  @Override
  public void onPartsExpired(int database, byte[] key, List<byte[]> fields, boolean all) {
    tell(
        database,
        key,
        () -> deleteFields(database, key, fields),
        () -> {
          events.emit(EventClass.HASH, "hexpired", database, key, fields);
          if (all) {
            events.emit(EventClass.GENERIC, "del", database, key, 0, key.length);
          }
        });
  }

  private void deleteFields(int database, byte[] key, List<byte[]> fields) {
    if (fields.isEmpty()) {
      delete(database, key);
      return;
    }
    try {
      List<byte[]> words = new ArrayList<>(List.of(DELETE_FIELDS, key));
      words.addAll(fields);
      stream.appendCommand(database, words.toArray(byte[][]::new));
    } catch (RuntimeException | VirtualMachineError e) {
      throw PartialWriteError.of("the deletion of expired fields", e);
    }
  }
}
