package io.vedette.tests.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;

/**
 * A client that writes a whole pipeline before reading any reply, as most libraries do. Requests
 * and replies both exceed the socket buffers.
 */
public final class LongPipeline {
  private static final int COMMANDS = 500_000;
  private static final String VALUE = "value ".repeat(16);

  private LongPipeline() {}

  public static void run(RespClient client) throws IOException {
    assertThat(client.call("SET", "long:pipeline", VALUE).is("OK")).isTrue();
    for (int i = 0; i < COMMANDS; i++) {
      client.send("GET", "long:pipeline");
    }
    client.flush();
    Reply value = new Reply.Text(VALUE);
    for (int i = 0; i < COMMANDS; i++) {
      assertThat(client.read()).isEqualTo(value);
    }
  }
}
