package io.vedette.node.proxy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A client that sends inline commands over a socket and reads one reply at a time. */
public final class SocketClient implements AutoCloseable {
  private static final int READ_TIMEOUT_MS = 60_000;

  private final Socket socket;
  private final BufferedReader in;

  public SocketClient(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(READ_TIMEOUT_MS);
    in =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
  }

  public void send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** The next reply: its line, or the string after it; null at the end of the connection. */
  public String reply() throws IOException {
    String line = in.readLine();
    return line == null || !line.startsWith("$") || line.equals("$-1") ? line : in.readLine();
  }

  public String ask(String command) throws IOException {
    send(command + "\r\n");
    return reply();
  }

  /** Half-closes the connection. */
  public void endInput() throws IOException {
    socket.shutdownOutput();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
