package io.vedette.drill.fault;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * An endless sequence of faults, determined by a seed. It consists of shuffled rounds with every
 * kind once, so a short drill does not repeat one kind and omit another.
 */
public final class FaultSchedule {
  private static final int MIN_QUIET_MS = 700;
  private static final int MAX_QUIET_MS = 2_000;
  private static final int MIN_HOLD_MS = 500;
  private static final int MAX_HOLD_MS = 3_000;
  private static final int OVERLAP_ONE_IN = 3;

  /** One fault, and the shard whose master it targets if it has such a target. */
  public record Injection(ChaosFault kind, int shard) {}

  /**
   * One fault, or two that overlap.
   *
   * @param quietMs the time without faults before it
   * @param holdMs the time from injection to healing
   */
  public record Step(int quietMs, List<Injection> injections, int holdMs) {}

  private final Random random;
  private final List<ChaosFault> kinds;
  private final int shards;
  private final List<ChaosFault> round = new ArrayList<>();

  public FaultSchedule(long seed, Collection<ChaosFault> kinds, int shards) {
    this.random = new Random(seed);
    this.kinds = kinds.stream().sorted().toList();
    this.shards = shards;
  }

  public Step next() {
    if (round.isEmpty()) {
      round.addAll(kinds);
      Collections.shuffle(round, random);
    }
    ChaosFault kind = round.removeLast();
    List<Injection> injections = new ArrayList<>();
    injections.add(new Injection(kind, random.nextInt(shards)));
    List<ChaosFault> partners =
        kinds.stream()
            .filter(one -> one == ChaosFault.REFUSE_WRITES || one == ChaosFault.PAUSE_WRITES)
            .filter(one -> one != kind)
            .toList();
    if (kind.canOverlap() && !partners.isEmpty() && random.nextInt(OVERLAP_ONE_IN) == 0) {
      ChaosFault partner = partners.get(random.nextInt(partners.size()));
      injections.add(new Injection(partner, random.nextInt(shards)));
    }
    return new Step(
        random.nextInt(MIN_QUIET_MS, MAX_QUIET_MS),
        List.copyOf(injections),
        kind.isHeld() ? random.nextInt(MIN_HOLD_MS, MAX_HOLD_MS) : 0);
  }
}
