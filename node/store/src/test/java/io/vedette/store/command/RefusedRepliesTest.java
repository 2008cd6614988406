package io.vedette.store.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RefusedRepliesTest {
  @Test
  void replacesEachReplyOfAnyTypeWithAnError() {
    assertThat(refused("+OK\r\n*2\r\n$1\r\na\r\n%1\r\n:1\r\n:2\r\n_\r\n"))
        .isEqualTo("-NO\r\n".repeat(3));
  }

  @Test
  void pushMessagesAreKeptWhenRepliesAreReplacedByErrors() {
    assertThat(refused(">2\r\n$7\r\nmessage\r\n:1\r\n+OK\r\n"))
        .isEqualTo(">2\r\n$7\r\nmessage\r\n:1\r\n-NO\r\n");
  }

  @Test
  void keepsTheWaitPushThatIdentifiesAReplyToTheProxy() {
    assertThat(refused(">3\r\n$4\r\nwait\r\n:17\r\n*1\r\n$1\r\na\r\n"))
        .isEqualTo(">3\r\n$4\r\nwait\r\n:17\r\n-NO\r\n");
  }

  private static String refused(String replies) {
    byte[] bytes = replies.getBytes(StandardCharsets.US_ASCII);
    return new String(RefusedReplies.of(bytes, "NO", false), StandardCharsets.US_ASCII);
  }
}
