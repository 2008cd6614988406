package io.vedette.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.client.Reply;
import io.vedette.client.ReplyDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines of a reply are separated by spaces here. */
class ReplyDecoderTest {
  private static byte[] bytes(String lines) {
    return (lines.replace(" ", "\r\n") + "\r\n").getBytes(ISO_8859_1);
  }

  private static Reply read(String lines) throws IOException {
    return new ReplyDecoder(new ByteArrayInputStream(bytes(lines)), ISO_8859_1, false).read();
  }

  private static Reply parse(String lines) {
    return ReplyDecoder.parse(bytes(lines), 0, bytes(lines).length);
  }

  @Test
  void readsResp2() throws IOException {
    assertThat(read("*7 +a $4 b c :-3 -ERR $-1 *-1 *0").items())
        .containsExactly(
            new Reply.Text("a"),
            new Reply.Text("b\r\nc"),
            new Reply.Number(-3),
            new Reply.Failure("ERR"),
            new Reply.Nil(),
            new Reply.Nil(),
            new Reply.Many(List.of()));
  }

  @Test
  void aResp3ValueKeepsItsTypeAndHasItsResp2Form() throws IOException {
    Reply map = read("|1 +dropped :1 %4 +a ,1.5 +b =5 txt:c +c _ +d !3 ERR");
    assertThat(map.type()).isEqualTo('%');
    assertThat(map.fields()).containsOnlyKeys("a", "b", "c", "d");
    assertThat(map.fields().values())
        .map(it -> it.type() + it.text())
        .containsExactly(",1.5", "=c", "_", "-ERR");
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP/1.1, not a RESP reply",
    ":x, not a RESP number",
    "$, not a RESP number",
    "$-2, not a RESP length",
    "*2147483648, not a RESP length",
    "=3 txt, not a RESP length",
    "$2147483647 a, connection closed",
    "%2147483647 +a, connection closed"
  })
  void rejectsAMalformedReply(String reply, String error) {
    assertThatThrownBy(() -> read(reply))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith(error);
  }

  @Test
  void limitsTheDepth() {
    for (String level : List.of("*1 ", "|0 ", "|-1 ")) {
      assertThatThrownBy(() -> read(level.repeat(100_000) + "+a")).hasMessageContaining("nested");
    }
    assertThat(parse("*1 ".repeat(8) + "+a").items()).hasSize(1);
    assertThatThrownBy(() -> parse("*1 ".repeat(9) + "+a"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("nested");
  }

  @Test
  void limitsTheLengthOfALine() {
    assertThatThrownBy(() -> read("+".repeat(17 << 20))).hasMessageContaining("longer than");
  }
}
