package io.vedette.tests.network;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;

/** A minimal DNS server (RFC 1035) for IPv6 addresses, which can be made unresponsive. */
final class NameServer implements AutoCloseable {
  static final int PORT = 53;
  private static final int HEADER_BYTES = 12;
  private static final int QUESTION_END_BYTES = 5;
  private static final int MAX_BYTES = 512;
  private static final short ADDRESS = 28;
  private static final short INTERNET = 1;
  private static final short ANSWERS = (short) 0x8180;
  private static final short UNKNOWN = 3;

  /** A compression pointer to the name in the question. */
  private static final short SAME_NAME = (short) 0xc00c;

  private final Map<String, InetAddress> hosts;
  private final DatagramSocket socket;
  private volatile boolean isSilent;

  /** Listens on an address in the calling thread's network namespace. */
  NameServer(String address, Map<String, InetAddress> hosts) throws SocketException {
    this.hosts = hosts;
    this.socket = new DatagramSocket(new InetSocketAddress(InetAddress.ofLiteral(address), PORT));
    Thread.ofPlatform().daemon().name("name-server").start(this::serve);
  }

  void silence(boolean now) {
    isSilent = now;
  }

  private void serve() {
    DatagramPacket packet = new DatagramPacket(new byte[MAX_BYTES], MAX_BYTES);
    try {
      while (true) {
        packet.setLength(MAX_BYTES);
        socket.receive(packet);
        if (!isSilent) {
          byte[] answer = answer(Arrays.copyOf(packet.getData(), packet.getLength()));
          socket.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
        }
      }
    } catch (IOException _) {
      // The socket was closed.
    }
  }

  private byte[] answer(byte[] question) {
    StringBuilder name = new StringBuilder();
    int at = HEADER_BYTES;
    for (; question[at] != 0; at += question[at] + 1) {
      name.append(name.isEmpty() ? "" : ".")
          .append(new String(question, at + 1, question[at], StandardCharsets.US_ASCII));
    }
    int end = at + QUESTION_END_BYTES;
    InetAddress host = hosts.get(name.toString());
    boolean isTold = host != null && ByteBuffer.wrap(question).getShort(at + 1) == ADDRESS;
    ByteBuffer out = ByteBuffer.allocate(MAX_BYTES);
    out.putShort(ByteBuffer.wrap(question).getShort())
        .putShort((short) (ANSWERS | (host == null ? UNKNOWN : 0)))
        .putShort((short) 1)
        .putShort((short) (isTold ? 1 : 0))
        .putInt(0)
        .put(question, HEADER_BYTES, end - HEADER_BYTES);
    if (isTold) {
      byte[] address = host.getAddress();
      out.putShort(SAME_NAME).putShort(ADDRESS).putShort(INTERNET).putInt(0);
      out.putShort((short) address.length).put(address);
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  @Override
  public void close() {
    socket.close();
  }
}
