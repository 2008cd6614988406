package io.vedette.backup.archive.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.CommandText;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamScannerTest {
  private static final int START = 1_000;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7, 4_096})
  void findsFlushesAndWritesHoweverTheStreamIsSplit(int pieceBytes) {
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    List<String> expected = new ArrayList<>();
    stream.writeBytes(CommandText.of("SET", "", "*1\r\n$8\r\nFLUSHALL\r\n"));
    stream.writeBytes(CommandText.of("FLUSHALLX", "FLUSHDB"));
    stream.writeBytes(CommandText.of("flushall", "ASYNC"));
    expected.add("FLUSHALL " + (START + stream.size()));
    stream.writeBytes(CommandText.of("FLUSHDB"));
    long writeEnd = START + stream.size();
    expected.add("FLUSHDB " + writeEnd);
    stream.writeBytes(CommandText.of("PING"));
    long commandEnd = START + stream.size();
    stream.write(CommandText.of("SET", "a", "b"), 0, 20);

    List<String> found = new ArrayList<>();
    StreamScanner scanner = new StreamScanner(START, (name, end) -> found.add(name + " " + end));
    byte[] bytes = stream.toByteArray();
    for (int at = 0; at < bytes.length; at += pieceBytes) {
      scanner.scan(bytes, at, Math.min(pieceBytes, bytes.length - at));
    }

    assertThat(found).isEqualTo(expected);
    assertThat(scanner.writeEnd()).isEqualTo(writeEnd);
    assertThat(scanner.commandEnd()).isEqualTo(commandEnd);
  }
}
