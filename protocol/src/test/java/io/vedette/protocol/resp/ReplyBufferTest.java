package io.vedette.protocol.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.offheap.PagedBytes;
import org.junit.jupiter.api.Test;

class ReplyBufferTest {
  @Test
  void writesTheCorrectLengthPrefixForAnyBulkString() {
    for (int length = 0; length < 1100; length++) {
      ReplyBuffer reply = new ReplyBuffer();
      String value = "x".repeat(length);
      reply.bulk(value.getBytes(US_ASCII));
      assertThat(new String(reply.toByteArray(), US_ASCII))
          .isEqualTo("$" + length + "\r\n" + value + "\r\n");
    }
  }

  @Test
  void bulkStringsStayIntactWhileTheBufferGrows() {
    ReplyBuffer reply = new ReplyBuffer();
    StringBuilder expected = new StringBuilder();
    for (int i = 0; i < 20_000; i++) {
      String value = "y".repeat(i % 40);
      reply.bulk(value.getBytes(US_ASCII));
      expected.append('$').append(value.length()).append("\r\n").append(value).append("\r\n");
    }
    assertThat(new String(reply.toByteArray(), US_ASCII)).isEqualTo(expected.toString());
  }

  @Test
  void aLimitedBufferOverflowsUntilTheOversizedReplyIsTruncated() {
    ReplyBuffer reply = ReplyBuffer.limited();
    reply.ok();
    int before = reply.size();
    int list = reply.beginArray();
    reply.raw(new byte[0], 0, ReplyBuffer.MAX_REPLY_BYTES);
    assertThat(reply.isOverfull()).isTrue();
    int inner = reply.beginArray();
    reply.bulk("a");
    reply.bulkLong(12);
    reply.verbatim("b");
    reply.error("ERR c");
    reply.endArray(inner, 10);
    reply.endArray(list, 10);
    reply.truncate(inner);
    assertThat(reply.isOverfull()).isTrue();
    reply.truncate(before);
    assertThat(reply.isOverfull()).isFalse();
    reply.pong();
    assertThat(new String(reply.toByteArray(), US_ASCII)).isEqualTo("+OK\r\n+PONG\r\n");
  }

  @Test
  void copyLastSpansLargeValues() {
    byte[] value = "0123456789".repeat(10_000).getBytes(US_ASCII);
    PagedBytes pages = PagedBytes.copyOf(value, 0, value.length);
    ReplyBuffer reply = new ReplyBuffer().sharing();
    reply.bulk(pages, 0, value.length);
    reply.ok();
    assertThat(reply.hasLargeValues()).isTrue();
    assertThat(reply.copyLast(5)).asString(US_ASCII).isEqualTo("+OK\r\n");
    assertThat(reply.copyLast(10)).asString(US_ASCII).isEqualTo("789\r\n+OK\r\n");
    reply.clear();
    pages.release();
  }
}
