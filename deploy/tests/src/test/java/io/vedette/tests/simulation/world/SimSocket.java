package io.vedette.tests.simulation.world;

import io.vedette.protocol.topology.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Function;

/**
 * One end of a simulated TCP connection. It accepts any amount of output; a {@link SimChannel}
 * limits the {@link #unreadBytes}.
 */
public final class SimSocket {
  /** On average, one in this many writes arrives in two parts. */
  private static final int WRITES_PER_SPLIT = 20;

  /** On a link with limited bandwidth, a large write arrives in parts of this size. */
  private static final int SEGMENT_BYTES = 16 * 1024;

  /** Why a connection ended. */
  public enum End {
    REFUSED,
    TIMED_OUT,
    CLOSED,
    RESET
  }

  /** Receives the events of a socket on its owner's thread. None follows a local close. */
  public interface Handler {
    default void onOpen() {}

    void onBytes(byte[] bytes);

    /** Whether the handler calls {@link #markRead} itself, because it can pause its input. */
    default boolean buffersInput() {
      return false;
    }

    /** Whether the connection carries no data, so that a killed peer's kernel ends it with FIN. */
    default boolean isLivenessConnection() {
      return false;
    }

    void onEnd(End end);
  }

  private enum Kind {
    CONNECT,
    ACCEPT,
    REFUSE,
    DATA,
    CLOSE,
    RESET
  }

  private enum State {
    CONNECTING,
    OPEN,
    CLOSED
  }

  private record Segment(long dueUs, Kind kind, byte[] bytes) {}

  private final SimProcess owner;
  private final SimNetwork network;
  private final Scheduler scheduler;
  private final SimNetwork.Route route;
  private final Endpoint port;
  private final int number;
  private final Deque<Segment> inFlight = new ArrayDeque<>();
  private SimSocket peer;
  private Handler handler;
  private State state = State.CONNECTING;
  private boolean isClosedByOwner;
  private boolean isDeliveryPending;
  private long transmittedAtUs;
  private int unreadBytes;
  private Runnable blockedWriter;

  private SimSocket(SimProcess owner, SimProcess remote, Endpoint port, int number) {
    this.owner = owner;
    this.network = owner.network();
    this.scheduler = owner.scheduler();
    this.route = network.route(owner, remote);
    this.port = port;
    this.number = number;
  }

  static SimSocket connect(
      SimProcess from, SimProcess to, Endpoint port, int number, Handler handler) {
    SimSocket client = new SimSocket(from, to, port, number);
    client.peer = new SimSocket(to, from, port, number);
    client.peer.peer = client;
    client.handler = handler;
    client.network.register(client);
    client.enqueue(Kind.CONNECT, null);
    return client;
  }

  public SimProcess owner() {
    return owner;
  }

  public SimProcess remote() {
    return peer.owner;
  }

  /** Whether the peer's kernel cannot acknowledge a segment now. */
  public boolean isCutOff() {
    return network.isBlocked(route) || network.isBlocked(peer.route) || !peer.owner.hasPower();
  }

  /** Identifies the connection within the simulation. */
  public int number() {
    return number;
  }

  /** The bytes that this end has sent and the peer has not read. */
  int unreadBytes() {
    return unreadBytes;
  }

  /** Runs a task once, after the peer's next read. */
  void awaitRead(Runnable writer) {
    blockedWriter = writer;
  }

  /** Records that the owner has read input, which makes room for the peer's output. */
  public void markRead(int bytes) {
    peer.unreadBytes -= bytes;
    if (peer.blockedWriter != null && peer.state == State.OPEN) {
      peer.notifyOwner(peer.blockedWriter);
      peer.blockedWriter = null;
    }
  }

  public void send(byte[] bytes) {
    send(bytes, 0, bytes.length);
  }

  /** Sends a copy of the bytes. */
  public void send(byte[] bytes, int offset, int length) {
    if (state == State.CLOSED || length == 0) {
      return;
    }
    unreadBytes += length;
    int end = offset + length;
    int split = offset;
    if (length > 1 && network.hasJitter() && scheduler.random().nextInt(WRITES_PER_SPLIT) == 0) {
      split += scheduler.random().nextInt(1, length);
      transmit(bytes, offset, split);
    }
    transmit(bytes, split, end);
  }

  private void transmit(byte[] bytes, int from, int to) {
    int step = network.transmissionUs(route, SEGMENT_BYTES) == 0 ? to - from : SEGMENT_BYTES;
    for (int start = from; start < to; start += step) {
      enqueue(Kind.DATA, Arrays.copyOfRange(bytes, start, Math.min(to, start + step)));
    }
  }

  /** Closes the connection after the bytes that were sent. */
  public void close() {
    isClosedByOwner = true;
    if (state != State.CLOSED) {
      markClosed();
      enqueue(Kind.CLOSE, null);
    }
  }

  /** Closes the connection at once and discards the bytes in flight. */
  public void abort() {
    isClosedByOwner = true;
    if (state != State.CLOSED) {
      markClosed();
      inFlight.clear();
      enqueue(Kind.RESET, null);
    }
  }

  /** Ends the connection of a stopped process. A machine that has lost power sends no FIN. */
  void closeWithProcess() {
    if (owner.hasPower() && peer.handler != null && peer.handler.isLivenessConnection()) {
      close();
    } else {
      abort();
    }
  }

  void resetBothEnds() {
    if (state == State.OPEN) {
      inFlight.clear();
      peer.inFlight.clear();
      end(End.RESET);
      peer.end(End.RESET);
    }
  }

  void resetThisEnd() {
    if (state == State.OPEN) {
      enqueue(Kind.RESET, null);
      end(End.RESET);
    }
  }

  void failIfConnecting() {
    if (state == State.CONNECTING) {
      inFlight.clear();
      enqueue(Kind.RESET, null);
      end(End.TIMED_OUT);
    }
  }

  private void enqueue(Kind kind, byte[] bytes) {
    // A reset discards the queue, so it does not wait for it.
    long startUs = Math.max(scheduler.nowUs(), inFlight.isEmpty() ? 0 : transmittedAtUs);
    transmittedAtUs = startUs + network.transmissionUs(route, bytes == null ? 0 : bytes.length);
    inFlight.add(new Segment(transmittedAtUs + network.latencyUs(route), kind, bytes));
    route.extendImpairment(inFlight.getLast().dueUs);
    if (!isDeliveryPending) {
      scheduleDelivery();
    }
  }

  private void scheduleDelivery() {
    isDeliveryPending = !inFlight.isEmpty();
    if (isDeliveryPending) {
      scheduler.after(inFlight.element().dueUs - scheduler.nowUs(), this::deliver);
    }
  }

  /** Hands the due segments to the peer. Consecutive data segments arrive as one read. */
  void deliver() {
    if (state == State.CONNECTING && network.isRejecting(route)) {
      inFlight.clear();
      end(End.REFUSED);
      return;
    }
    if (network.isBlocked(route) || !owner.hasPower() || !peer.owner.hasPower()) {
      network.markStalled(this);
      return;
    }
    while (isDue()) {
      Segment segment = inFlight.remove();
      byte[] bytes = segment.bytes;
      while (segment.kind == Kind.DATA && isDue() && inFlight.element().kind == Kind.DATA) {
        byte[] more = inFlight.remove().bytes;
        bytes = Arrays.copyOf(bytes, bytes.length + more.length);
        System.arraycopy(more, 0, bytes, bytes.length - more.length, more.length);
      }
      peer.receive(segment.kind, bytes);
    }
    scheduleDelivery();
  }

  private boolean isDue() {
    return !inFlight.isEmpty() && inFlight.element().dueUs <= scheduler.nowUs();
  }

  private void receive(Kind kind, byte[] bytes) {
    if (state == State.CLOSED) {
      return;
    }
    scheduler.trace(() -> describe(kind, bytes));
    switch (kind) {
      case CONNECT -> network.listener(port).ifPresentOrElse(this::accept, this::refuse);
      case ACCEPT -> {
        state = State.OPEN;
        notifyOwner(() -> handler.onOpen());
      }
      case DATA -> {
        network.onRead(this, bytes);
        notifyOwner(() -> {
          if (!handler.buffersInput()) {
            markRead(bytes.length);
          }
          handler.onBytes(bytes);
        });
      }
      case REFUSE -> end(End.REFUSED);
      case CLOSE -> end(End.CLOSED);
      case RESET -> end(End.RESET);
    }
  }

  /** The kernel accepts a connection even while the process is frozen. */
  private void accept(Function<SimSocket, Handler> acceptor) {
    state = State.OPEN;
    network.register(this);
    enqueue(Kind.ACCEPT, null);
    notifyOwner(() -> handler = acceptor.apply(this));
  }

  private void refuse() {
    markClosed();
    enqueue(Kind.REFUSE, null);
  }

  private void end(End end) {
    if (state != State.CLOSED) {
      markClosed();
      notifyOwner(() -> {
        // The server side has no handler if the request to connect never arrived.
        if (handler != null) {
          handler.onEnd(end);
        }
      });
    }
  }

  private void markClosed() {
    state = State.CLOSED;
    network.unregister(this);
  }

  private void notifyOwner(Runnable event) {
    owner.execute(() -> {
      if (!isClosedByOwner) {
        event.run();
      }
    });
  }

  private String describe(Kind kind, byte[] bytes) {
    String content =
        bytes == null
            ? kind.name()
            : new String(bytes, StandardCharsets.ISO_8859_1)
                .replaceAll("\\$\\d+\r\n", "")
                .replace("\r\n", " ")
                .replaceAll("[^ -~]", ".");
    return peer.owner.host() + " > " + owner.host() + " #" + number + " (" + port + ") " + content;
  }
}
