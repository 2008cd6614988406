package io.vedette.cli.lostwrites;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.lostwrites.LostWriteCheck.Finding;
import io.vedette.client.Reply;
import io.vedette.protocol.resp.EscapedText;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LostWriteCheckTest {
  private static final Reply NIL = new Reply.Nil();
  private static final Reply WRONG_TYPE = new Reply.Failure("WRONGTYPE Operation against a key");

  private static LostWrite write(String... words) {
    return new LostWrite(0, 0, 0, List.of(words), List.of(words[1]));
  }

  private static LostWriteStatus today(Reply reply, String... words) {
    return LostWriteCheck.of(write(words)).replyClassifier().apply(reply).today();
  }

  private static Reply many(String... texts) {
    return new Reply.Many(
        Stream.of(texts).map(text -> text == null ? NIL : new Reply.Text(text)).toList());
  }

  @Test
  void classifiesAStringAsGoneSameOrDifferent() {
    LostWriteCheck set = LostWriteCheck.of(write("set", "k", "lost", "PXAT", "99"));
    assertThat(set.readCommand()).containsExactly("GET", "k");
    assertThat(set.replyClassifier().apply(NIL).today()).isEqualTo(LostWriteStatus.GONE);
    assertThat(set.replyClassifier().apply(new Reply.Text("lost")).today())
        .isEqualTo(LostWriteStatus.SAME);
    assertThat(set.replyClassifier().apply(new Reply.Text("new")))
        .isEqualTo(new Finding(LostWriteStatus.DIFFERS, "new"));
    assertThat(set.replyClassifier().apply(WRONG_TYPE).today()).isEqualTo(LostWriteStatus.DIFFERS);
  }

  @Test
  void missingHashFieldsCountAsGoneUnlessAnotherFieldDiffers() {
    String[] hset = {"HSET", "h", "a", "1", "b", "2"};
    assertThat(LostWriteCheck.of(write(hset)).readCommand())
        .containsExactly("HMGET", "h", "a", "b");
    assertThat(today(many("1", "2"), hset)).isEqualTo(LostWriteStatus.SAME);
    assertThat(today(many("1", null), hset)).isEqualTo(LostWriteStatus.GONE);
    assertThat(today(many("3", null), hset)).isEqualTo(LostWriteStatus.DIFFERS);
    assertThat(today(WRONG_TYPE, hset)).isEqualTo(LostWriteStatus.DIFFERS);
  }

  @Test
  void comparesScoresNumerically() {
    String[] zadd = {"ZADD", "z", "GT", "1.50", "m", "+inf", "n"};
    assertThat(LostWriteCheck.of(write(zadd)).readCommand())
        .containsExactly("ZMSCORE", "z", "m", "n");
    assertThat(today(many("1.5", "inf"), zadd)).isEqualTo(LostWriteStatus.SAME);
    assertThat(today(many("2", null), zadd)).isEqualTo(LostWriteStatus.DIFFERS);
  }

  @Test
  void deletionsAreCheckedByAbsence() {
    assertThat(today(new Reply.Number(0), "DEL", "k")).isEqualTo(LostWriteStatus.SAME);
    assertThat(today(new Reply.Number(1), "DEL", "k")).isEqualTo(LostWriteStatus.DIFFERS);
    assertThat(today(many(null, "x"), "HDEL", "h", "a", "b")).isEqualTo(LostWriteStatus.DIFFERS);
  }

  @Test
  void theRetryOfAnIdempotentProducerNeedsNoReplay() {
    assertThat(today(new Reply.Number(1), "XADD", "s", "IDMP", "p", "m", "*", "f", "v"))
        .isEqualTo(LostWriteStatus.SAME);
  }

  /**
   * The replicated MAXLEN is the stream's length at the time of the write. Replaying it would
   * delete newer entries.
   */
  @Test
  void anEntryIsPlayedBackWithoutTrimming() {
    LostWrite add = write("XADD", "s", "MAXLEN", "=", "1", "LIMIT", "5", "7-0", "f", "v");
    assertThat(LostWriteCheck.of(add).readCommand()).containsExactly("XRANGE", "s", "7-0", "7-0");
    assertThat(LostWriteCheck.again(add)).containsExactly("XADD", "s", "7-0", "f", "v");
    LostWrite first = write("XADD", "s", "MAXLEN", "1", "IDMP", "p", "m", "7-0", "f", "v");
    assertThat(LostWriteCheck.again(first)).containsExactly("XADD", "s", "7-0", "f", "v");
    LostWrite plain = write("XADD", "s", "NOMKSTREAM", "7-0", "maxlen", "3");
    assertThat(LostWriteCheck.again(plain)).containsExactly("XADD", "s", "7-0", "maxlen", "3");
    Reply there =
        new Reply.Many(List.of(new Reply.Many(List.of(new Reply.Text("7-0"), many("f", "v")))));
    assertThat(LostWriteCheck.of(add).replyClassifier().apply(there).today())
        .isEqualTo(LostWriteStatus.SAME);
    assertThat(LostWriteCheck.of(add).replyClassifier().apply(many()).today())
        .isEqualTo(LostWriteStatus.GONE);
  }

  @Test
  void extractsTheExpiryTimeOfALostWrite() {
    assertThat(LostWriteCheck.expiresAtMs(write("SET", "k", "PXAT", "PXAT", "99"))).isEqualTo(99);
    assertThat(LostWriteCheck.expiresAtMs(write("SET", "k", "v"))).isEqualTo(Long.MAX_VALUE);
    assertThat(LostWriteCheck.expiresAtMs(write("PEXPIREAT", "k", "7"))).isEqualTo(7);
  }

  @Test
  void escapesTerminalControlCharacters() {
    assertThat(EscapedText.of("plain")).isEqualTo("plain");
    assertThat(EscapedText.of("")).isEqualTo("\"\"");
    assertThat(EscapedText.of("\u00c3\u00bcnal \"x\\")).isEqualTo("\"\u00fcnal \\\"x\\\\\"");
    assertThat(EscapedText.of("\u001b[31m\r\n")).isEqualTo("\"\\x1b[31m\\x0d\\x0a\"");
    assertThat(EscapedText.of("\u00ff\u0000a")).isEqualTo("\"\\xff\\x00a\"");
    // U+202E (right-to-left override) in UTF-8.
    assertThat(EscapedText.of("\u00e2\u0080\u00ae")).isEqualTo("\"\\xe2\\x80\\xae\"");
    assertThat(EscapedText.shortened("x".repeat(100))).isEqualTo("x".repeat(80) + "… (100 bytes)");
  }
}
