package io.vedette.cli.importer.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolTest {
  @TempDir private Path directory;

  @Test
  void returnsBytesInOrder() throws Exception {
    Random random = new Random(7);
    ByteArrayOutputStream in = new ByteArrayOutputStream();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    byte[] into = new byte[50];
    try (Spool spool = new Spool(directory, 100)) {
      for (int i = 0; i < 2_000; i++) {
        // Alternate between filling and draining the spool.
        boolean fills = i / 200 % 2 == 0;
        if (random.nextInt(4) < (fills ? 3 : 1)) {
          byte[] bytes = new byte[1 + random.nextInt(60)];
          random.nextBytes(bytes);
          spool.append(bytes, bytes.length);
          in.writeBytes(bytes);
        } else {
          out.write(into, 0, spool.read(into, 1));
        }
        assertThat(spool.waitingBytes()).isEqualTo(in.size() - out.size());
      }
      spool.end(new IOException("over"));
      while (spool.waitingBytes() > 0) {
        out.write(into, 0, spool.read(into, 1));
      }
      assertThat(out.toByteArray()).isEqualTo(in.toByteArray());
      assertThatThrownBy(() -> spool.read(into, 1)).hasMessage("over");
    }
    try (Stream<Path> left = Files.list(directory)) {
      assertThat(left).isEmpty();
    }
  }
}
