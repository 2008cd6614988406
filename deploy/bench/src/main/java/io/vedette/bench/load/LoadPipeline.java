package io.vedette.bench.load;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;

/**
 * Pipelines a client's commands in batches and fails on any error reply. {@link #close} sends the
 * last batch and leaves the client open.
 */
public final class LoadPipeline implements AutoCloseable {
  /** Commands per batch. */
  static final int GROUP = 100;

  private final RespClient client;
  private int waiting;

  public LoadPipeline(RespClient client) {
    this.client = client;
  }

  public void send(String... command) throws IOException {
    client.send(command);
    if (++waiting == GROUP) {
      await();
    }
  }

  private void await() throws IOException {
    int replies = waiting;
    waiting = 0;
    awaitReplies(client, replies);
  }

  /** Sends the buffered commands, reads their replies, and fails on the first error. */
  public static void awaitReplies(RespClient client, int count) throws IOException {
    client.flush();
    for (int i = 0; i < count; i++) {
      if (client.read() instanceof Reply.Failure(String message)) {
        throw new IOException(message);
      }
    }
  }

  @Override
  public void close() throws IOException {
    await();
  }
}
