package io.vedette.transport;

import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Passes open sockets, each with metadata, to another process on this machine over a Unix domain
 * socket. Blocking; each end is confined to one thread at a time. The message format is:
 *
 * <pre>
 *   4 bytes   length of the metadata
 *   ...       metadata
 *   1 byte    carries the file descriptor
 * </pre>
 */
public final class SocketHandoffChannel implements AutoCloseable {
  /** More than anybody has to tell of one socket. */
  private static final int MAX_BYTES = 64 * 1024;

  /** Between two tries, since these sockets never block. */
  private static final long PAUSE_NS = 200_000;

  private static final byte[] NO_ADDRESS = new byte[128];
  private static final String USER = "unix:uid";
  private static final Path OURSELVES = Path.of("/proc/self");

  private final Socket socket;

  private SocketHandoffChannel(Socket socket) {
    this.socket = socket;
  }

  /**
   * A socket that has come.
   *
   * @param descriptor its number in this process
   */
  public record Arrival(int descriptor, byte[] about) {}

  /** The Unix socket to which the other process connects, in a directory private to this user. */
  public static final class Listener implements AutoCloseable {
    private final Path directory;
    private final Path path;
    private final Socket listening = Socket.newSocketDomain();

    private Listener() throws IOException {
      directory = Files.createTempDirectory("vedette");
      path = directory.resolve("clients");
      // Where this process ends before anybody has come; the last one is deleted first.
      directory.toFile().deleteOnExit();
      path.toFile().deleteOnExit();
      listening.bind(new DomainSocketAddress(path.toString()));
      listening.listen(1);
    }

    public Path path() {
      return path;
    }

    /** Waits for the other process to connect; empty on timeout. */
    public Optional<SocketHandoffChannel> await(long limitMs) throws IOException {
      long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
      while (System.nanoTime() < untilNs) {
        int descriptor = listening.accept(NO_ADDRESS.clone());
        if (descriptor >= 0) {
          return Optional.of(new SocketHandoffChannel(new Socket(descriptor)));
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
      }
      return Optional.empty();
    }

    @Override
    public void close() throws IOException {
      listening.close();
      Files.deleteIfExists(path);
      Files.deleteIfExists(directory);
    }
  }

  /** Opens a listener; empty if the transport does not expose its sockets' file descriptors. */
  public static Optional<Listener> open(Transport transport) throws IOException {
    return transport == Transport.NIO ? Optional.empty() : Optional.of(new Listener());
  }

  /**
   * Connects to a listener.
   *
   * @throws IOException if it belongs to another user, whose process must not get our sockets
   */
  public static SocketHandoffChannel to(Path acceptor) throws IOException {
    if (!Files.getAttribute(acceptor, USER).equals(Files.getAttribute(OURSELVES, USER))) {
      throw new IOException("the connection handoff socket belongs to another user: " + acceptor);
    }
    Socket socket = Socket.newSocketDomain();
    try {
      socket.connect(new DomainSocketAddress(acceptor.toString()));
      return new SocketHandoffChannel(socket);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Gives a socket away; the caller's own number for it stays, and is to be closed. */
  public void send(int descriptor, byte[] about) throws IOException {
    ByteBuffer out = ByteBuffer.allocateDirect(Integer.BYTES + about.length);
    out.putInt(about.length).put(about);
    for (int at = 0; at < out.capacity(); ) {
      at += pausing(socket.write(out, at, out.capacity()));
    }
    while (socket.sendFd(descriptor) < 0) {
      LockSupport.parkNanos(PAUSE_NS);
    }
  }

  /** The next socket; empty when the other end is closed. */
  public Optional<Arrival> receive() throws IOException {
    ByteBuffer length = ByteBuffer.allocateDirect(Integer.BYTES);
    if (!fill(length)) {
      return Optional.empty();
    }
    if (length.getInt(0) < 0 || length.getInt(0) > MAX_BYTES) {
      throw new IOException(
          "invalid connection handoff message length: " + length.getInt(0) + " bytes");
    }
    ByteBuffer told = ByteBuffer.allocateDirect(length.getInt(0));
    if (!fill(told)) {
      throw new EOFException("the connection handoff message is truncated");
    }
    byte[] about = new byte[told.capacity()];
    told.get(0, about);
    int descriptor = socket.recvFd();
    while (descriptor == 0) {
      LockSupport.parkNanos(PAUSE_NS);
      descriptor = socket.recvFd();
    }
    if (descriptor < 0) {
      throw new EOFException("the connection handoff message contains no socket");
    }
    return Optional.of(new Arrival(descriptor, about));
  }

  /** Returns false at the end. */
  private boolean fill(ByteBuffer in) throws IOException {
    for (int at = 0; at < in.capacity(); ) {
      int read = pausing(socket.read(in, at, in.capacity()));
      if (read < 0) {
        return false;
      }
      at += read;
    }
    return true;
  }

  private static int pausing(int bytes) {
    if (bytes == 0) {
      LockSupport.parkNanos(PAUSE_NS);
    }
    return bytes;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
