package io.vedette.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.psync.PayloadHeader;
import io.vedette.protocol.rdb.RdbWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnparsedSnapshotTest {
  private static final PayloadHeader.Mark MARK = new PayloadHeader.Mark("m".repeat(40));

  private static byte[] rdb() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    RdbWriter writer = new RdbWriter(out::write, true);
    writer.writeHeader();
    for (int i = 0; i < 5_000; i++) {
      byte[] key = ("key" + i).getBytes(StandardCharsets.US_ASCII);
      writer.string(key, 0, key.length, key, 0, key.length, -1);
    }
    writer.finish();
    return out.toByteArray();
  }

  private static byte[] marked(byte[] rdb) {
    byte[] bytes = Arrays.copyOf(rdb, rdb.length + MARK.mark().length());
    Arrays.fill(bytes, rdb.length, bytes.length, (byte) 'm');
    return bytes;
  }

  private static byte[] copy(PayloadHeader header, byte[] sent, int readBytes)
      throws IOException, BackupException {
    InputStream in =
        new ByteArrayInputStream(sent) {
          @Override
          public synchronized int read(byte[] bytes, int offset, int length) {
            return super.read(bytes, offset, Math.min(length, readBytes));
          }
        };
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThat(UnparsedSnapshot.copy(header, in, out)).isEqualTo(out.size());
    return out.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 49, 1 << 20})
  void copiesExactlyTheFile(int readBytes) throws Exception {
    byte[] rdb = rdb();
    assertThat(copy(MARK, marked(rdb), readBytes)).isEqualTo(rdb);
    assertThat(copy(new PayloadHeader.Length(rdb.length), rdb, readBytes)).isEqualTo(rdb);
  }

  @Test
  void rejectsADamagedOrTruncatedSnapshot() {
    byte[] rdb = rdb();
    assertThatThrownBy(() -> copy(MARK, rdb, 1000)).isInstanceOf(EOFException.class);
    rdb[100]++;
    assertThatThrownBy(() -> copy(MARK, marked(rdb), 1000)).hasMessageContaining("checksum");
  }
}
