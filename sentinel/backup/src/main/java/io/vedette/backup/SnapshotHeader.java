package io.vedette.backup;

import io.vedette.backup.storage.BackupStorage;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.check.RdbCheck;
import io.vedette.protocol.rdb.error.RdbException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicLong;

/** Finds the size of a snapshot's data in memory, which the first bytes of an RDB file state. */
public final class SnapshotHeader {
  /** The field {@code used-mem} is among the first auxiliary fields. */
  private static final int HEADER_BYTES = 512;

  private SnapshotHeader() {}

  /** Reads the beginning of an RDB file, and returns its {@code used-mem}; 0 if it has none. */
  public static long memoryBytes(InputStream rdb) throws IOException {
    AtomicLong bytes = new AtomicLong();
    RdbCheck.Listener listener =
        (name, value) -> {
          if (name.equals("used-mem") && value.matches("\\d{1,18}")) {
            bytes.set(Long.parseLong(value));
          }
        };
    byte[] header = rdb.readNBytes(HEADER_BYTES);
    try {
      new RdbReader(new RdbCheck(0, listener)).feed(header, 0, header.length);
    } catch (RdbException _) {
      // The checksum of the whole file reveals the damage.
    }
    return bytes.get();
  }

  /** Returns a stream that writes an RDB file to an upload, and announces its approximate size. */
  static OutputStream sizeHintingStream(BackupStorage.Upload upload) {
    ByteArrayOutputStream header = new ByteArrayOutputStream();
    return new FilterOutputStream(upload) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        if (header.size() < HEADER_BYTES) {
          header.write(bytes, offset, Math.min(length, HEADER_BYTES));
          upload.expectBytes(memoryBytes(new ByteArrayInputStream(header.toByteArray())));
        }
        upload.write(bytes, offset, length);
      }
    };
  }
}
