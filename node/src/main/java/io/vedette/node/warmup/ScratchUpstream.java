package io.vedette.node.warmup;

import io.vedette.node.warmup.SyntheticCommands.Request;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.runtime.process.WarmUpThreads;
import io.vedette.store.reply.NumberedCommands;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** Sends requests to a scratch master as a proxy does. */
final class ScratchUpstream implements Closeable {
  private final ScratchClient connection = new ScratchClient();
  private boolean numbersWrites;
  private long lastNumber;
  private long acknowledged;
  private long lastWaitId;

  void connect(int port, String password) throws IOException {
    connection.connect(port, password);
    connection.call(
        ProxyCommands.VEDETTE,
        ProxyCommands.PROXY,
        WarmUpThreads.NAME,
        ScratchTopology.SHARD,
        Long.toString(ScratchTopology.EPOCH));
    connection.call(ProxyCommands.VEDETTE, ProxyCommands.LOCKS);
    numbersWrites = connection.call(ProxyCommands.VEDETTE, ProxyCommands.CONFIRM);
    if (numbersWrites) {
      connection.call(
          ProxyCommands.VEDETTE, ProxyCommands.RESUME, Long.toString(Long.MAX_VALUE / 2), "1", "0");
    }
  }

  void send(List<Request> batch) throws IOException {
    if (numbersWrites) {
      number(batch);
    }
    for (Request request : batch) {
      if (request.kind() == Request.Kind.BLOCKING) {
        connection.add(
            CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.BLOCK, Long.toString(++lastWaitId)),
            1);
      }
      connection.add(request.bytes(), request.commands());
    }
    connection.flush();
  }

  private void number(List<Request> batch) {
    StringBuilder mask = new StringBuilder();
    StringBuilder hints = new StringBuilder();
    long first = lastNumber + 1;
    for (Request request : batch) {
      mask.repeat('0', request.commands() - (request.kind() == Request.Kind.BLOCKING ? 0 : 1));
      if (request.kind() == Request.Kind.SCRIPT) {
        hints.repeat('-', mask.length() - hints.length()).append(NumberedCommands.REPEATABLE);
      }
      boolean isWrite = request.kind() != Request.Kind.READ;
      mask.append(isWrite ? '1' : '0');
      lastNumber += isWrite ? 1 : 0;
    }
    if (!hints.isEmpty()) {
      mask.append(NumberedCommands.HINTS).append(hints);
    }
    if (lastNumber >= first) {
      connection.add(
          CommandText.of(
              ProxyCommands.VEDETTE,
              ProxyCommands.NUMBER,
              Long.toString(acknowledged),
              Long.toString(first),
              mask.toString()),
          1);
    }
  }

  void awaitReplies() throws IOException {
    connection.awaitReplies();
    acknowledged = lastNumber;
  }

  @Override
  public void close() throws IOException {
    connection.close();
  }
}
