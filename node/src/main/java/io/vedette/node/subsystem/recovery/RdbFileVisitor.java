package io.vedette.node.subsystem.recovery;

import io.vedette.node.log.ReplicationHistory;
import io.vedette.protocol.rdb.CutFields;
import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbVisitor;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.runtime.config.ByteStrings;
import io.vedette.store.snapshot.ShardOrigin;
import io.vedette.store.snapshot.SnapshotLoader;
import java.util.HashMap;
import java.util.Map;

/** Reads the metadata of an RDB file and passes its entries to a {@link SnapshotLoader}. */
final class RdbFileVisitor implements RdbVisitor {
  private static final String NUMBER = "\\d{1,18}";

  private final SnapshotLoader loader;
  private final LoadObserver observer;
  private final Map<String, String> fields = new HashMap<>();
  private long entries;
  private String replicationId = ReplicationHistory.NO_ID;
  private long offsetBytes;
  private long epoch;
  private boolean aofBase;

  RdbFileVisitor(SnapshotLoader loader, LoadObserver observer) {
    this.loader = loader;
    this.observer = observer;
  }

  @Override
  public void aux(String name, String value) {
    switch (name) {
      case "repl-id" -> {
        if (value.length() == ReplicationHistory.ID_LENGTH) {
          replicationId = value;
        }
      }
      case "repl-offset" -> offsetBytes = number(value, offsetBytes);
      case "vedette-epoch" -> epoch = number(value, epoch);
      case "aof-base", "aof-preamble" -> aofBase |= value.equals("1");
      case ShardOrigin.FIELD, CutFields.SLOTS, CutFields.PLACEMENT, "ctime" ->
          fields.put(name, ByteStrings.decode(value));
      case "used-mem" -> observer.writerMemory(number(value, 0));
      default -> loader.aux(name, value);
    }
  }

  private static long number(String value, long otherwise) {
    return value.matches(NUMBER) ? Long.parseLong(value) : otherwise;
  }

  @Override
  public void function(Slice code) throws RdbException {
    loader.function(code);
  }

  @Override
  public void selectDatabase(int index) throws RdbException {
    loader.selectDatabase(index);
  }

  @Override
  public void sizes(long inDatabase, long expiring) {
    loader.sizes(inDatabase, expiring);
  }

  @Override
  public void string(Slice key, Slice value, long expireAtMs) {
    entries++;
    loader.string(key, value, expireAtMs);
    observer.keyLoaded();
  }

  @Override
  public RdbDecoder decoder(int type) {
    return loader.decoder(type);
  }

  @Override
  public void value(Slice key, Object value, long expireAtMs) {
    entries++;
    loader.value(key, value, expireAtMs);
    observer.keyLoaded();
  }

  @Override
  public void skipped(Slice key, String what) {
    loader.skipped(key, what);
  }

  @Override
  public void end() {
    loader.end();
  }

  RdbContents contents(long bytes) {
    return new RdbContents(
        bytes,
        entries,
        replicationId,
        offsetBytes,
        loader.streamDatabase(),
        epoch,
        aofBase,
        fields);
  }
}
