package io.vedette.control.wire;

import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Replicates runtime changes of ACL users or settings between processes, as an {@link LwwMap}. New
 * changes are forwarded immediately. In addition, each process compares a digest with every
 * sentinel every two seconds (anti-entropy), which updates processes that missed a change.
 *
 * <p>Confined to the {@link ControlTransport} thread, except where a method states otherwise.
 */
public final class SettingsReplication {
  static final int COMPARE_MS = 2_000;

  /** A peer that has not compared its entries for this long no longer receives updates. */
  private static final long GONE_NS = TimeUnit.SECONDS.toNanos(5);

  private final LwwMap entries = new LwwMap();
  private final int kind;
  private final Executor thread;
  private final BiConsumer<Endpoint, byte[]> sender;
  private final List<Consumer<Map<String, String>>> followers = new ArrayList<>();
  private final Map<Endpoint, Long> lastSeenNs = new HashMap<>();
  private List<Endpoint> sentinels = List.of();
  private LwwStore store = LwwStore.NONE;

  /** How often something was said in this process. */
  private final AtomicLong saying = new AtomicLong();

  /** How much of that is among the words. */
  private long said;

  private volatile boolean hasCompared;
  private volatile Map<String, String> texts = Map.of();

  /**
   * @param kind of its frames
   * @param thread runs tasks on the wire's thread
   * @param sender sends a frame to a control address, if that is possible now
   */
  SettingsReplication(int kind, Executor thread, BiConsumer<Endpoint, byte[]> sender) {
    this.kind = kind;
    this.thread = thread;
    this.sender = sender;
  }

  /**
   * Begins to compare; from any thread.
   *
   * @param others the other sentinels, or all of them
   * @param kept where words outlast the process
   */
  public void join(List<Endpoint> others, LwwStore kept) {
    List<String> lines = kept.load();
    thread.execute(
        () -> {
          sentinels = List.copyOf(others);
          store = kept;
          if (entries.mergeLines(lines)) {
            notifyListeners();
          }
        });
  }

  /** Something was changed in this process; from any thread. */
  public void publish(String name, String text) {
    saying.incrementAndGet();
    thread.execute(
        () -> {
          said++;
          if (entries.update(name, text)) {
            onNews(null);
          } else {
            // Followers may have left out texts for want of this.
            notifyListeners();
          }
        });
  }

  /**
   * Hands over the {@linkplain LwwMap#texts texts} on all that was ever changed, now and after each
   * change; from any thread, and called on the wire's.
   */
  public void subscribe(Consumer<Map<String, String>> follower) {
    thread.execute(
        () -> {
          followers.add(follower);
          follower.accept(texts);
        });
  }

  /**
   * The same on a thread of the follower's own. Texts that lack what was said in this process
   * meanwhile are left out, since they would undo it for a moment; newer ones follow them.
   */
  public void subscribe(Executor own, Consumer<Map<String, String>> follower) {
    subscribe(
        known -> {
          long contained = said;
          own.execute(
              () -> {
                if (contained == saying.get()) {
                  follower.accept(known);
                }
              });
        });
  }

  /** The same as they are now; from any thread. */
  public Map<String, String> texts() {
    return texts;
  }

  /** Whether another process has told what it knows; from any thread. */
  public boolean hasCompared() {
    return hasCompared;
  }

  private void notifyListeners() {
    texts = Map.copyOf(entries.texts());
    followers.forEach(follower -> follower.accept(texts));
  }

  /** To be called every {@link #COMPARE_MS}. */
  void compare() {
    byte[] question = ControlFrames.words(kind, true, entries.digest(), List.of());
    sentinels.forEach(sentinel -> sender.accept(sentinel, question));
  }

  /** Sends all entries to every sentinel, including entries that were sent before. */
  void rebroadcast() {
    byte[] all = everything();
    sentinels.forEach(sentinel -> sender.accept(sentinel, all));
  }

  /** Another process has compared, or told what it knows. */
  void onFrame(Endpoint from, WireReader in) {
    lastSeenNs.put(from, System.nanoTime());
    boolean isQuestion = in.readBoolean();
    long theirs = in.readFixedLong();
    if (entries.mergeLines(in.readList(WireReader::readString))) {
      onNews(from);
    }
    if (entries.digest() != theirs) {
      sender.accept(from, everything());
    } else if (isQuestion) {
      sender.accept(from, ControlFrames.words(kind, false, theirs, List.of()));
    }
    hasCompared = true;
  }

  private void onNews(Endpoint source) {
    store.save(entries.lines());
    notifyListeners();
    long nowNs = System.nanoTime();
    lastSeenNs.values().removeIf(atNs -> nowNs - atNs > GONE_NS);
    Set<Endpoint> listeners = new HashSet<>(lastSeenNs.keySet());
    listeners.addAll(sentinels);
    listeners.remove(source);
    byte[] all = everything();
    listeners.forEach(listener -> sender.accept(listener, all));
  }

  private byte[] everything() {
    return ControlFrames.words(kind, false, entries.digest(), entries.lines());
  }
}
