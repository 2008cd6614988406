package io.vedette.node.proxy.upstream.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class StoredRequestTest {
  /** A rerouted command must keep its large value. */
  @Test
  void wholeCommandsIncludesALargeValueThatIsStoredSeparately() {
    String head = "*5\r\n$4\r\nMSET\r\n$1\r\na\r\n$3\r\n";
    String rest = "\r\n$1\r\nb\r\n$1\r\ny\r\n";
    byte[] request = (head + rest).getBytes(StandardCharsets.US_ASCII);
    PagedBytes value = PagedBytes.copyOf("xyz".getBytes(StandardCharsets.US_ASCII), 0, 3);
    StoredRequest stored = new StoredRequest();
    stored.share(value, head.length());
    stored.store(new ResendBuffer(), null, request, 0, request.length);
    assertThat(words(stored.commands())).isEqualTo("MSET a  b y");
    assertThat(words(stored.wholeCommands())).isEqualTo("MSET a xyz b y");
  }

  private static String words(CommandBatch batch) {
    StringBuilder words = new StringBuilder();
    for (int i = 0; i < batch.argumentCount(0); i++) {
      byte[] word = batch.copy(0, i, Integer.MAX_VALUE);
      words.append(i == 0 ? "" : " ").append(new String(word, StandardCharsets.US_ASCII));
    }
    return words.toString();
  }
}
