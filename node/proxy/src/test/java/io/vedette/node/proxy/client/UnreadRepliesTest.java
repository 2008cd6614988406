package io.vedette.node.proxy.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnreadRepliesTest {
  private static final long MIB = 1 << 20;

  private final UnreadReplies unread = new UnreadReplies(100 * MIB);
  private final List<String> disconnected = new ArrayList<>();

  private UnreadReplies.Client client(String name, long bytes) {
    UnreadReplies.Client client = unread.add(() -> disconnected.add(name));
    client.update(bytes);
    return client;
  }

  @Test
  void theClientWithTheMostUnreadBytesIsDisconnectedOnce() {
    client("medium", 40 * MIB);
    UnreadReplies.Client slowest = client("slowest", 61 * MIB);
    UnreadReplies.Client fast = client("fast", 2 * MIB);
    slowest.update(200 * MIB);
    fast.update(3 * MIB);
    assertThat(disconnected).containsExactly("slowest");
  }

  @Test
  void aSingleClientMayExceedTheLimitWithOneLargeReply() {
    UnreadReplies.Client large = client("large", 200 * MIB);
    client("small", UnreadReplies.FREE_BYTES);
    large.update(150 * MIB);
    large.update(0);
    client("next", 200 * MIB);
    assertThat(disconnected).isEmpty();
  }

  @Test
  void laterRepliesDoNotDisconnectTheReaderOfOneLargeValue() {
    UnreadReplies.Client large = client("large", 200 * MIB);
    large.update(200 * MIB + 5);
    client("other", 2 * MIB);
    assertThat(disconnected).isEmpty();
    for (long size = 201; size <= 300; size++) {
      large.update(size * MIB);
    }
    assertThat(disconnected).containsExactly("large");
  }

  @Test
  void manySlowClientsStayWithinTheLimit() {
    List<UnreadReplies.Client> clients =
        IntStream.range(0, 50).mapToObj(i -> client("client-" + i, 0)).toList();
    for (long size = 1; size <= 20; size++) {
      for (UnreadReplies.Client client : clients) {
        client.update(size * MIB);
      }
    }
    assertThat(disconnected).doesNotHaveDuplicates().hasSize(45);
  }
}
