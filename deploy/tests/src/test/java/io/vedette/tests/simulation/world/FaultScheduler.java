package io.vedette.tests.simulation.world;

import io.vedette.tests.simulation.world.ProtocolEvent.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides when the faults and repairs of a simulation happen. Most of a run is spent between the
 * steps of the protocols, so a fault at a random time rarely interrupts one. This scheduler waits
 * for a {@link ProtocolEvent} instead. Each seed aims at only some kinds of event.
 */
public final class FaultScheduler {
  private static final int MAX_SKIPPED_ROUTINE_EVENTS = 25;

  /** An action that waits for an event. */
  private static final class Trigger {
    private final Set<Kind> kinds;
    private final Consumer<ProtocolEvent> action;
    private int skips;

    Trigger(List<Kind> kinds, int skips, Consumer<ProtocolEvent> action) {
      this.kinds = EnumSet.copyOf(kinds);
      this.skips = skips;
      this.action = action;
    }
  }

  private final Scheduler scheduler;
  private final List<Kind> routineKinds;
  private final List<Kind> recoveryKinds;
  private final List<Trigger> triggers = new ArrayList<>();

  public FaultScheduler(SimNetwork network) {
    scheduler = network.scheduler();
    routineKinds = scheduler.pick(Stream.of(Kind.values()).filter(Kind::isRoutine).toList(), 3);
    recoveryKinds =
        scheduler.pick(
            Stream.of(Kind.values()).filter(it -> !it.isRoutine()).toList(),
            scheduler.random().nextInt(2, 7));
    network.observe(this::onEvent);
  }

  /** Runs an action at a step of a write or a transaction. Returns the action that cancels it. */
  public Runnable atRoutineEvent(Consumer<ProtocolEvent> action) {
    return add(
        new Trigger(routineKinds, scheduler.random().nextInt(MAX_SKIPPED_ROUTINE_EVENTS), action));
  }

  /** Like {@link #atRoutineEvent}, but waits for a step of an election, a resync or a migration. */
  public Runnable atRecoveryEvent(Consumer<ProtocolEvent> action) {
    return add(
        new Trigger(
            scheduler.pick(recoveryKinds, 2),
            scheduler.random().nextInt(scheduler.pick(List.of(2, 4, 16))),
            action));
  }

  /** Like {@link #atRoutineEvent}, but waits for the next event of this kind. */
  public Runnable atEvent(Kind kind, Consumer<ProtocolEvent> action) {
    return add(new Trigger(List.of(kind), 0, action));
  }

  /** Runs an action after a delay. One in three runs earlier, if it meets a step of a recovery. */
  public void within(long delayMs, Runnable action) {
    AtomicBoolean hasRun = new AtomicBoolean();
    Runnable once =
        () -> {
          if (!hasRun.getAndSet(true)) {
            action.run();
          }
        };
    Runnable cancel =
        scheduler.random().nextInt(3) == 0 ? atRecoveryEvent(_ -> once.run()) : () -> {};
    scheduler.after(
        delayMs * 1000,
        () -> {
          cancel.run();
          once.run();
        });
  }

  /** Runs the simulation until the moment that {@link #within} selects. */
  public void pause(long maxMs) {
    AtomicBoolean isOver = new AtomicBoolean();
    within(maxMs, () -> isOver.set(true));
    scheduler.stepUntil(isOver::get, maxMs);
  }

  private Runnable add(Trigger trigger) {
    triggers.add(trigger);
    return () -> {
      triggers.remove(trigger);
      trigger.kinds.clear();
    };
  }

  private void onEvent(ProtocolEvent event) {
    for (int i = triggers.size() - 1; i >= 0; i--) {
      Trigger trigger = triggers.get(i);
      if (trigger.kinds.contains(event.kind()) && trigger.skips-- == 0) {
        triggers.remove(i);
        // Without a delay, the message is still in flight. With one, it may have been handled.
        scheduler.after(
            scheduler.random().nextInt(scheduler.pick(List.of(1, 1, 500, 5_000))),
            () -> {
              if (!trigger.kinds.isEmpty()) {
                trigger.action.accept(event);
              }
            });
      }
    }
  }
}
