package io.vedette.cli.importer;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbException;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbPayloadVisitor;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.check.RdbValueType;
import java.nio.charset.StandardCharsets;

/** Writes the content of an RDB snapshot to the target. */
final class SnapshotImport implements RdbPayloadVisitor {

  private static final byte[] SET = word("SET");
  private static final byte[] PXAT = word("PXAT");
  private static final byte[] RESTORE = word("RESTORE");
  private static final byte[] REPLACE = word("REPLACE");
  private static final byte[] ABSOLUTE = word("ABSTTL");
  private static final byte[] NEVER = word("0");
  private static final byte[] FUNCTION = word("FUNCTION");
  private static final byte[] LOAD = word("LOAD");
  private static final byte[] SCRIPT = word("SCRIPT");

  private final TargetConnections connections;
  private final ImportProgress progress;
  private final ModuleData modules;
  private int streamDatabase;

  SnapshotImport(TargetConnections connections, ImportProgress progress, ModuleData modules) {
    this.connections = connections;
    this.progress = progress;
    this.modules = modules;
  }

  static byte[] word(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  /** The database that the stream after this snapshot has selected. */
  int streamDatabase() {
    return streamDatabase;
  }

  @Override
  public void aux(String name, String value) {
    if (name.equals("repl-stream-db") && value.matches("\\d{1,9}")) {
      streamDatabase = Integer.parseInt(value);
    } else if (name.equals(RdbFormat.SCRIPT)) {
      connections.first().send(SCRIPT, LOAD, word(value));
    }
  }

  @Override
  public void selectDatabase(int index) {
    connections.select(index);
  }

  @Override
  public void sizes(long entries, long expiringEntries) {
    // A hint; the server told how much there is.
  }

  @Override
  public void string(Slice key, Slice value, long expireAtMs) {
    byte[] name = key.toByteArray();
    if (expireAtMs == RdbFormat.NO_EXPIRY) {
      connections.of(name).send(SET, name, value.toByteArray());
    } else {
      connections
          .of(name)
          .send(SET, name, value.toByteArray(), PXAT, word(Long.toString(expireAtMs)));
    }
    progress.copied(1);
  }

  @Override
  public RdbDecoder decoder(int type) {
    RdbValueType known = RdbValueType.of(type);
    return known == null ? null : known.check();
  }

  @Override
  public void payload(Slice key, byte[] payload, long expireAtMs) {
    byte[] name = key.toByteArray();
    if (modules.skipsValue(name, payload)) {
      progress.skipped(1);
    } else {
      byte[] until = expireAtMs == RdbFormat.NO_EXPIRY ? NEVER : word(Long.toString(expireAtMs));
      connections.of(name).send(RESTORE, name, until, payload, REPLACE, ABSOLUTE);
      progress.copied(1);
    }
  }

  @Override
  public void function(Slice code) {
    connections.first().send(FUNCTION, LOAD, REPLACE, code.toByteArray());
  }

  @Override
  public void keyMetadata(Slice key, String module) throws RdbException {
    if (!modules.isSkipped()) {
      RdbPayloadVisitor.super.keyMetadata(key, module);
    }
  }

  @Override
  public void moduleAux(String module) {
    // Settings of the module; what it keeps has keys.
  }
}
