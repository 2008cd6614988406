package io.vedette.node.engine;

import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.store.command.ClientSocket;
import io.vedette.store.command.Session;
import java.nio.charset.StandardCharsets;

/** A fake client connection that records its output and whether it was closed. */
public final class TestPeer implements ClientSocket {
  public final ClientInputQueue client;
  public String sent = "";
  public long untaken;
  public boolean closed;
  public boolean aborted;

  public TestPeer(long id, String address) {
    client = new ClientInputQueue(new Session(id, address, "127.0.0.1:6379", 0, this), batch -> {});
  }

  @Override
  public void send(byte[] bytes, int offset, int length) {
    sent += new String(bytes, offset, length, StandardCharsets.US_ASCII);
  }

  @Override
  public boolean isWritable() {
    return true;
  }

  @Override
  public long outputBytes() {
    return untaken;
  }

  @Override
  public void close() {
    closed = true;
  }

  @Override
  public void abort() {
    aborted = true;
  }
}
