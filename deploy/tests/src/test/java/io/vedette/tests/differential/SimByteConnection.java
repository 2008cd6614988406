package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.world.ReplyReader;
import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.tests.simulation.world.SimSocket;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A simulated client connection that keeps every reply and message as it arrived. */
final class SimByteConnection implements SimSocket.Handler {
  private static final long TIMEOUT_MS = 60_000;

  private final SimProcess client;
  private final SimSocket socket;
  private final ReplyReader reader = new ReplyReader();
  private final List<RespReply> received = new ArrayList<>();
  private Consumer<RespReply> listener = received::add;
  private boolean isClosed;

  SimByteConnection(SimProcess client, Endpoint server) {
    this.client = client;
    this.socket = client.network().connect(client, server, this);
  }

  /** Splits a line at its spaces. In an argument, {@code ~} stands for a space. */
  static byte[][] command(String line) {
    return Stream.of(line.split(" "))
        .map(word -> Draw.bytes(word.replace('~', ' ')))
        .toArray(byte[][]::new);
  }

  /** Passes all later replies and messages to the listener in place of keeping them. */
  void setListener(Consumer<RespReply> next) {
    listener = next;
  }

  boolean isClosed() {
    return isClosed;
  }

  void send(String line) {
    send(List.<byte[][]>of(command(line)));
  }

  void send(List<byte[][]> commands) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    commands.forEach(command -> bytes.writeBytes(CommandText.ofBytes(command)));
    socket.send(bytes.toByteArray());
  }

  /** Runs the simulation until this many replies have arrived, and returns them. */
  List<RespReply> await(int count) {
    client.scheduler().runUntil(() -> received.size() >= count || isClosed, TIMEOUT_MS);
    assertThat(received).as("replies; connection closed: %s", isClosed).hasSize(count);
    return takeAll();
  }

  RespReply call(byte[]... command) {
    send(List.<byte[][]>of(command));
    return await(1).getFirst();
  }

  RespReply call(String line) {
    return call(command(line));
  }

  List<RespReply> takeAll() {
    List<RespReply> all = List.copyOf(received);
    received.clear();
    return all;
  }

  @Override
  public void onBytes(byte[] bytes) {
    reader.read(bytes).forEach(reply -> listener.accept(RespReply.parse(reply)));
  }

  @Override
  public void onEnd(SimSocket.End end) {
    isClosed = true;
  }

  void close() {
    socket.close();
  }
}
