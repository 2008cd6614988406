package io.vedette.control.wire;

import io.vedette.control.message.WireReader;
import io.vedette.control.message.WireWriter;
import io.vedette.control.state.LwwMap;
import io.vedette.control.state.LwwStore;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Replicates runtime changes of ACL users or settings between processes, as an {@link LwwMap}.
 * Every process replicates to the sentinels, and a sentinel also to the processes that are
 * connected to it.
 *
 * <p>A process sends its full map when the map changes and when a connection opens. Frames can be
 * lost, so it repeats the map until the peer acknowledges it with an equal digest. Peers that are
 * in sync exchange nothing.
 *
 * <pre>
 *   received digest, after merging   peer is       response
 *   differs from the local one       out of sync   the full map, requesting a reply
 *   equals the local one             in sync       the digest, if a reply was requested
 * </pre>
 *
 * <p>Confined to the {@link ControlTransport} thread, except where a method states otherwise.
 */
public final class SettingsReplication {
  /** The interval between calls of {@link #retry}. */
  static final int RETRY_MS = 2_000;

  private final LwwMap entries = new LwwMap();
  private final int kind;
  private final Executor thread;
  private final BiConsumer<Endpoint, byte[]> sender;
  private final Supplier<Collection<Endpoint>> dependents;
  private final List<Consumer<Map<String, String>>> listeners = new ArrayList<>();

  /** The executors on which listeners run later. */
  private final Set<Executor> listenerThreads = new HashSet<>();

  /** The peers that have acknowledged the current entries. */
  private final Set<Endpoint> inSync = new HashSet<>();

  /** The last local change of each name before {@link #hasCompared}. */
  private final Map<String, BooleanSupplier> earlyChanges = new HashMap<>();

  private final AtomicLong submittedUpdates = new AtomicLong();
  private long appliedUpdates;
  private Supplier<List<Endpoint>> sentinels = List::of;
  private LwwStore store = LwwStore.NONE;
  private Function<Collection<Endpoint>, CompletableFuture<Void>> delivery =
      _ -> CompletableFuture.completedFuture(null);
  private volatile boolean hasCompared;
  private volatile Map<String, String> texts = Map.of();
  private volatile Map<String, String> tombstones = Map.of();
  private volatile Map<String, Long> removalCounts = Map.of();

  /**
   * @param kind the frame type
   * @param thread runs tasks on the transport's thread
   * @param sender sends a frame to a control address, or drops it
   * @param dependents supplies the running processes that get changes from this one, in addition to
   *     the sentinels
   */
  SettingsReplication(
      int kind,
      Executor thread,
      BiConsumer<Endpoint, byte[]> sender,
      Supplier<Collection<Endpoint>> dependents) {
    this.kind = kind;
    this.thread = thread;
    this.sender = sender;
    this.dependents = dependents;
  }

  /** Returns an instance that has no entries and no peers, and ignores all changes. */
  public static SettingsReplication isolated() {
    return new SettingsReplication(0, _ -> {}, (_, _) -> {}, List::of);
  }

  /**
   * Loads the stored entries and starts to replicate. Thread-safe.
   *
   * @param otherSentinels supplies the sentinels, without this process
   */
  public void join(Supplier<List<Endpoint>> otherSentinels, LwwStore localStore) {
    List<String> stored = localStore.load();
    thread.execute(() -> {
      sentinels = otherSentinels;
      store = localStore;
      // A peer may have sent entries since the control port was opened.
      boolean hasUnsavedEntries = !entries.lines().isEmpty();
      if (entries.mergeLines(stored)) {
        inSync.clear();
        notifyListeners();
      }
      if (hasUnsavedEntries) {
        store.save(entries.lines());
      }
      sendToOutOfSyncPeers(peers());
    });
  }

  /** Records a local change and sends it to the peers. Thread-safe. */
  public void publish(String name, String text) {
    submit(name, () -> entries.update(name, text));
  }

  /** Removes an entry in all processes; see {@link LwwMap#remove}. Thread-safe. */
  public void remove(String name, String fallback) {
    submit(
        name,
        () -> {
          entries.remove(name, fallback);
          return true;
        });
  }

  /**
   * Returns a future that completes when all connected processes have applied the changes so far,
   * or after {@value ChangeDelivery#TIMEOUT_MS} ms. It never fails. Thread-safe.
   *
   * @param directPeers processes that get the changes even if no sentinel forwards them
   */
  public CompletableFuture<Void> deliver(Collection<Endpoint> directPeers) {
    return delivery.apply(directPeers);
  }

  /** Must be called before another thread gets this instance. */
  void setDelivery(ChangeDelivery changeDelivery) {
    delivery = changeDelivery::deliver;
  }

  /** Returns a future that completes when all listeners have seen the current entries. */
  CompletableFuture<Void> whenApplied() {
    long includedUpdates = appliedUpdates;
    return CompletableFuture.allOf(
            listenerThreads.stream()
                .map(executor -> CompletableFuture.runAsync(() -> {}, executor))
                .toArray(CompletableFuture[]::new))
        .thenComposeAsync(
            // A listener skips its notification while a local change is pending.
            _ ->
                includedUpdates == submittedUpdates.get()
                    ? CompletableFuture.completedFuture(null)
                    : whenApplied(),
            thread);
  }

  private void submit(String name, BooleanSupplier change) {
    submittedUpdates.incrementAndGet();
    thread.execute(() -> {
      appliedUpdates++;
      if (!hasCompared) {
        earlyChanges.put(name, change);
      }
      if (change.getAsBoolean()) {
        onChange();
        sendToOutOfSyncPeers(peers());
      } else {
        // Listeners may have skipped a notification because this update was pending.
        notifyListeners();
      }
    });
  }

  /**
   * Calls the listener on the transport's thread with all {@linkplain #texts values}, now and after
   * each change. Thread-safe.
   */
  public void subscribe(Consumer<Map<String, String>> listener) {
    thread.execute(() -> {
      listeners.add(listener);
      listener.accept(texts);
    });
  }

  /**
   * Calls the listener on the given executor with all values, now and after each change. A
   * notification that lacks a pending local change is skipped, because it would briefly undo that
   * change; a newer notification follows. Thread-safe.
   */
  public void subscribe(Executor executor, Consumer<Map<String, String>> listener) {
    subscribe(values -> {
      listenerThreads.add(executor);
      long includedUpdates = appliedUpdates;
      executor.execute(() -> {
        if (includedUpdates == submittedUpdates.get()) {
          listener.accept(values);
        }
      });
    });
  }

  /** See {@link LwwMap#removalCounts}. Thread-safe. */
  public Map<String, Long> removalCounts() {
    return removalCounts;
  }

  /** See {@link LwwMap#tombstones}. Thread-safe. */
  public Map<String, String> tombstones() {
    return tombstones;
  }

  /** Returns the current value of every name that was changed and not removed. Thread-safe. */
  public Map<String, String> texts() {
    return texts;
  }

  /**
   * Returns whether this process has synchronized its entries with a peer since it started.
   * Thread-safe.
   */
  public boolean hasCompared() {
    return hasCompared;
  }

  /** Handles a new connection to or from a peer, which may have restarted without its entries. */
  void onConnectionOpen(Endpoint peer) {
    inSync.remove(peer);
    if (peers().contains(peer)) {
      sender.accept(peer, frame(true, entries.lines()));
    }
  }

  /** Forgets all acknowledgements, so that the next {@link #retry} sends to every peer. */
  void resetAcknowledgements() {
    inSync.clear();
  }

  /** Repeats the entries to the peers that have not acknowledged them. */
  void retry() {
    Set<Endpoint> peers = peers();
    inSync.retainAll(peers);
    sendToOutOfSyncPeers(peers);
  }

  /** Sends only the digest to the sentinels, which reply with their entries if they differ. */
  void requestEntries() {
    byte[] digest = frame(true, List.of());
    sentinels.get().forEach(sentinel -> sender.accept(sentinel, digest));
  }

  void onFrame(Endpoint from, WireReader in) {
    boolean requestsReply = in.readBoolean();
    long peerDigest = in.readFixedLong();
    List<String> lines = in.readList(WireReader::readString);

    boolean isChanged = entries.mergeLines(lines);
    if (isChanged) {
      repeatEarlyChanges();
      onChange();
    }
    boolean isEqual = entries.digest() == peerDigest;
    if (isEqual || !lines.isEmpty()) {
      hasCompared = true;
      earlyChanges.clear();
    }
    if (isEqual) {
      inSync.add(from);
      if (requestsReply) {
        sender.accept(from, frame(false, List.of()));
      }
    } else {
      inSync.remove(from);
      sender.accept(from, frame(true, entries.lines()));
    }
    if (isChanged) {
      Set<Endpoint> others = peers();
      others.remove(from);
      sendToOutOfSyncPeers(others);
    }
  }

  /** Keeps a change made right after the start from losing to a removal from before the start. */
  private void repeatEarlyChanges() {
    earlyChanges.keySet().retainAll(entries.removalCounts().keySet());
    earlyChanges.values().forEach(BooleanSupplier::getAsBoolean);
  }

  /** Returns all entries, for {@link #merge} in another process. */
  String encode() {
    return String.join("\n", entries.lines());
  }

  /** Merges entries that may be incomplete, so they do not count for {@link #hasCompared}. */
  void merge(String encoded) {
    if (entries.mergeLines(List.of(encoded.split("\n")))) {
      repeatEarlyChanges();
      onChange();
      sendToOutOfSyncPeers(peers());
    }
  }

  private void onChange() {
    inSync.clear();
    store.save(entries.lines());
    notifyListeners();
  }

  private void notifyListeners() {
    texts = Map.copyOf(entries.texts());
    tombstones = Map.copyOf(entries.tombstones());
    removalCounts = Map.copyOf(entries.removalCounts());
    listeners.forEach(listener -> listener.accept(texts));
  }

  List<Endpoint> sentinels() {
    return sentinels.get();
  }

  Collection<Endpoint> dependents() {
    return dependents.get();
  }

  private Set<Endpoint> peers() {
    Set<Endpoint> peers = new LinkedHashSet<>(sentinels.get());
    peers.addAll(dependents.get());
    return peers;
  }

  private void sendToOutOfSyncPeers(Set<Endpoint> peers) {
    if (!inSync.containsAll(peers)) {
      byte[] frame = frame(true, entries.lines());
      peers.stream().filter(peer -> !inSync.contains(peer)).forEach(p -> sender.accept(p, frame));
    }
  }

  /**
   * @param lines all entries, or none to send only the digest
   */
  private byte[] frame(boolean requestsReply, List<String> lines) {
    WireWriter out = new WireWriter();
    out.writeByte(kind);
    out.writeBoolean(requestsReply);
    out.writeFixedLong(entries.digest());
    out.writeList(lines, WireWriter::writeString);
    return out.toByteArray();
  }
}
