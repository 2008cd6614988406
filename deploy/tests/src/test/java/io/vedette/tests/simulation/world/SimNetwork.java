package io.vedette.tests.simulation.world;

import io.vedette.control.message.ControlMessage;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The network between the simulated machines. It carries byte streams, which survive a partition as
 * TCP connections do, and control messages, which a partition drops.
 */
public final class SimNetwork {
  private static final long CONNECT_TIMEOUT_US = 1_000_000;
  public static final int MIN_LATENCY_US = 50;

  /** The minimum retransmission timeout of Linux. */
  private static final long MIN_RTO_US = 200_000;

  /** One direction between two machines. */
  static final class Route {
    /** The partitions that block this route. */
    private final Set<Object> partitions = new HashSet<>();

    /** Whether a firewall refuses the connections that a partition blocks. */
    private boolean isRejecting;

    private long extraLatencyUs;
    private double lossRate;

    /** The bandwidth of each connection; 0 if it is unlimited. */
    private long bytesPerSecond;

    private long lastMessageDueUs;

    /** When the last fault was healed, or the last segment that it delayed is due. */
    private long impairedUntilUs;

    private long lastResetMs;

    private boolean isBlocked() {
      return !partitions.isEmpty();
    }

    private boolean isImpaired() {
      return isBlocked() || extraLatencyUs > 0 || lossRate > 0 || bytesPerSecond > 0;
    }

    /** Records that the current fault, if there is one, has an effect until this time. */
    void extendImpairment(long untilUs) {
      if (isImpaired()) {
        impairedUntilUs = Math.max(impairedUntilUs, untilUs);
      }
    }
  }

  private record Ends(String from, String to) {}

  private final Scheduler scheduler;
  private final int maxLatencyUs;
  private final Map<String, SimProcess> processes = new HashMap<>();
  private final Map<Ends, Route> routes = new HashMap<>();
  private final Map<Endpoint, Function<SimSocket, SimSocket.Handler>> listeners = new HashMap<>();
  private final Map<Endpoint, Endpoint> reusedAddresses = new HashMap<>();
  private final Set<SimSocket> open = new LinkedHashSet<>();
  private final Set<SimSocket> stalled = new LinkedHashSet<>();
  private BiConsumer<SimSocket, byte[]> readListener = (_, _) -> {};
  private BiPredicate<SimProcess, ControlMessage> isDropped = (_, _) -> false;
  private final List<Consumer<ProtocolEvent>> observers = new ArrayList<>();
  private int connections;

  public SimNetwork(Scheduler scheduler, int maxLatencyUs) {
    this.scheduler = scheduler;
    this.maxLatencyUs = maxLatencyUs;
  }

  /** Creates a network with a constant latency, in which every write arrives in one piece. */
  public static SimNetwork withoutJitter(Scheduler scheduler) {
    return new SimNetwork(scheduler, MIN_LATENCY_US);
  }

  public Scheduler scheduler() {
    return scheduler;
  }

  /** Makes a process reachable under its host name. */
  public void add(SimProcess process) {
    processes.put(process.host(), process);
  }

  // ---- traffic

  /** Opens a port. The acceptor returns the handler of each new connection. */
  public void listen(Endpoint port, Function<SimSocket, SimSocket.Handler> acceptor) {
    listeners.put(port, acceptor);
  }

  /** Closes a port. Its established connections stay open. */
  public void stopListening(Endpoint port) {
    listeners.remove(port);
  }

  /** Starts to connect. Bytes that are sent before the connection is open are queued. */
  public SimSocket connect(SimProcess from, Endpoint address, SimSocket.Handler handler) {
    Endpoint to = reusedAddresses.getOrDefault(address, address);
    SimSocket socket =
        SimSocket.connect(from, processes.get(to.host()), to, ++connections, handler);
    scheduler.after(CONNECT_TIMEOUT_US, socket::failIfConnecting);
    return socket;
  }

  /** Sends a control message. Messages on one route keep their order. */
  public void send(SimProcess from, Endpoint to, ControlMessage message) {
    SimProcess target = processes.get(to.host());
    Route route = route(from, target);
    route.lastMessageDueUs = Math.max(route.lastMessageDueUs, scheduler.nowUs() + latencyUs(route));
    long receiver = target.incarnation();
    Optional<ProtocolEvent.Kind> kind = ProtocolEvent.Kind.of(message);
    kind.ifPresent(it -> report(new ProtocolEvent(it, from, target, "", message)));
    scheduler.after(
        route.lastMessageDueUs - scheduler.nowUs(),
        () -> {
          if (!route.isBlocked()
              && target.incarnation() == receiver
              && !isDropped.test(target, message)) {
            target.receive(message);
            kind.ifPresent(it -> report(new ProtocolEvent(it, from, target, "")));
          }
        });
  }

  /** Sets the listener that gets the receiving socket and the bytes of every read. */
  public void setReadListener(BiConsumer<SimSocket, byte[]> listener) {
    readListener = listener;
  }

  /** Adds an observer. It runs in the middle of a process's task, so it must change no process. */
  public void observe(Consumer<ProtocolEvent> observer) {
    observers.add(observer);
  }

  public void report(ProtocolEvent event) {
    observers.forEach(observer -> observer.accept(event));
  }

  // ---- faults

  /** Blocks one direction between two machines. Returns the action that ends only this fault. */
  public Runnable block(SimProcess from, SimProcess to) {
    Route route = route(from, to);
    Object partition = new Object();
    route.partitions.add(partition);
    return () -> {
      route.extendImpairment(scheduler.nowUs());
      route.partitions.remove(partition);
      retransmit();
    };
  }

  /** Blocks both directions between a machine and others. Returns the action that ends this. */
  public Runnable partition(SimProcess process, List<? extends SimProcess> peers) {
    List<Runnable> repairs = new ArrayList<>();
    for (SimProcess peer : peers) {
      if (peer != process) {
        repairs.add(block(process, peer));
        repairs.add(block(peer, process));
      }
    }
    return () -> repairs.forEach(Runnable::run);
  }

  /**
   * Partitions a machine from others until {@link #heal}, with a firewall that resets their
   * connections and refuses new ones.
   */
  public void reject(SimProcess process, List<? extends SimProcess> peers) {
    partition(process, peers);
    for (SimProcess peer : peers) {
      route(process, peer).isRejecting = peer != process;
      route(peer, process).isRejecting = peer != process;
    }
    reset(socket -> route(socket.owner(), socket.remote()).isRejecting);
  }

  /** Drops the control messages that pass a test of their receiver and content. */
  public void dropMessages(BiPredicate<SimProcess, ControlMessage> selected) {
    isDropped = selected;
  }

  /** Makes new connections to an address reach another port. */
  public void reuseAddress(Endpoint address, Endpoint newOwner) {
    reusedAddresses.put(address, newOwner);
  }

  /** Adds latency to one direction between two machines. */
  public void delay(SimProcess from, SimProcess to, long extraMs) {
    route(from, to).extendImpairment(scheduler.nowUs());
    route(from, to).extraLatencyUs = extraMs * 1000;
  }

  /** Loses a share of the segments in one direction. Each loss stalls its connection. */
  public void losePackets(SimProcess from, SimProcess to, double lossRate) {
    route(from, to).lossRate = lossRate;
  }

  /** Limits the bandwidth of each connection in one direction. Control messages do not wait. */
  public void limitBandwidth(SimProcess from, SimProcess to, long bytesPerSecond) {
    route(from, to).bytesPerSecond = bytesPerSecond;
  }

  /** Whether a process runs at the address, and no partition separates it from the given one. */
  public boolean isReachable(SimProcess from, Endpoint address) {
    SimProcess to = processes.get(address.host());
    return to.isAlive() && !route(from, to).isBlocked() && !route(to, from).isBlocked();
  }

  /** The latest time at which a fault affected either process or a route between them. */
  public long lastImpairedMs(SimProcess one, SimProcess other) {
    return Math.max(
        Math.max(one.lastImpairedMs(), other.lastImpairedMs()),
        Math.max(lastImpairedMs(route(one, other)), lastImpairedMs(route(other, one))));
  }

  private long lastImpairedMs(Route route) {
    return route.isImpaired() ? scheduler.nowMs() : route.impairedUntilUs / 1000;
  }

  /** The latest time at which {@link #reset} selected a connection between two processes. */
  public long lastResetMs(SimProcess one, SimProcess other) {
    return Math.max(route(one, other).lastResetMs, route(other, one).lastResetMs);
  }

  /** Removes all partitions, added latency, packet loss and bandwidth limits. */
  public void heal() {
    for (Route route : routes.values()) {
      route.extendImpairment(scheduler.nowUs());
      route.partitions.clear();
      route.isRejecting = false;
      route.extraLatencyUs = 0;
      route.lossRate = 0;
      route.bytesPerSecond = 0;
    }
    retransmit();
  }

  /** Resets the selected connections at both ends. Bytes in flight are lost. */
  public void reset(Predicate<SimSocket> selected) {
    reset(selected, SimSocket::resetBothEnds);
  }

  /** Resets the selected sockets. Their peers still receive the bytes that are in flight. */
  public void resetOneEnd(Predicate<SimSocket> selected) {
    reset(selected, SimSocket::resetThisEnd);
  }

  private void reset(Predicate<SimSocket> selected, Consumer<SimSocket> action) {
    for (SimSocket socket : List.copyOf(open)) {
      if (selected.test(socket)) {
        route(socket.owner(), socket.remote()).lastResetMs = scheduler.nowMs();
        action.accept(socket);
      }
    }
  }

  // ---- for sockets and processes

  Route route(SimProcess from, SimProcess to) {
    return routes.computeIfAbsent(new Ends(from.host(), to.host()), _ -> new Route());
  }

  boolean hasJitter() {
    return maxLatencyUs > MIN_LATENCY_US;
  }

  void onRead(SimSocket socket, byte[] bytes) {
    readListener.accept(socket, bytes);
  }

  long latencyUs(Route route) {
    long latencyUs =
        route.extraLatencyUs
            + (hasJitter()
                ? scheduler.random().nextInt(MIN_LATENCY_US, maxLatencyUs)
                : MIN_LATENCY_US);
    long timeoutUs = MIN_RTO_US + 2 * route.extraLatencyUs;
    while (route.lossRate > 0 && scheduler.random().nextDouble() < route.lossRate) {
      latencyUs += timeoutUs;
      timeoutUs *= 2;
    }
    return latencyUs;
  }

  /** The time that a connection needs to put the bytes on the wire. */
  long transmissionUs(Route route, int bytes) {
    return route.bytesPerSecond == 0 ? 0 : bytes * 1_000_000L / route.bytesPerSecond;
  }

  boolean isBlocked(Route route) {
    return route.isBlocked();
  }

  boolean isRejecting(Route route) {
    return route.isRejecting;
  }

  Optional<Function<SimSocket, SimSocket.Handler>> listener(Endpoint port) {
    return Optional.ofNullable(listeners.get(port));
  }

  void register(SimSocket socket) {
    open.add(socket);
  }

  void unregister(SimSocket socket) {
    open.remove(socket);
  }

  void markStalled(SimSocket socket) {
    stalled.add(socket);
  }

  /** Retries the sockets whose peer was unreachable. */
  void retransmit() {
    for (SimSocket socket : stalled) {
      scheduler.after(scheduler.random().nextInt(20_000), socket::deliver);
    }
    stalled.clear();
  }

  void closeAll(SimProcess process) {
    listeners.keySet().removeIf(port -> port.host().equals(process.host()));
    for (SimSocket socket : List.copyOf(open)) {
      if (socket.owner() == process) {
        socket.closeWithProcess();
      }
    }
  }
}
