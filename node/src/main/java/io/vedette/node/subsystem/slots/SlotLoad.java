package io.vedette.node.subsystem.slots;

import io.vedette.node.engine.execution.CommandSampler;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotRange;

/** Estimates the command rate of each slot by sampling. Samples older than a minute decay. */
final class SlotLoad implements CommandSampler {
  /** The command sampling rate, which is enough to identify busy slots at negligible cost. */
  private static final int SAMPLES_PER_SECOND = 100;

  private static final long HALF_LIFE_MS = 60_000;

  private final KeyPlacement placement;
  private final float[] commands = new float[SlotRange.SLOTS];
  private double countedMs;
  private long lastCheckMs;
  private long nextDecayMs;

  SlotLoad(KeyPlacement placement, long nowMs) {
    this.placement = placement;
    lastCheckMs = nowMs;
    nextDecayMs = nowMs + HALF_LIFE_MS;
  }

  /** Returns the number of commands per sample for a command rate. */
  static int interval(long commandsPerSecond) {
    return Math.clamp(commandsPerSecond / SAMPLES_PER_SECOND, 1, 100_000);
  }

  /** Attributes the command to its first key's slot, which usually holds the others too. */
  @Override
  public void onSample(CommandSpec spec, CommandBatch batch, int command, int sampleWeight) {
    int[] keys = spec.keysIn(batch, command, 0);
    if (keys.length > 0) {
      int offset = batch.offset(command, keys[0]);
      commands[placement.slotOf(batch.bytes(), offset, batch.length(command, keys[0]))] +=
          sampleWeight;
    }
  }

  void tick(long nowMs) {
    countedMs += nowMs - lastCheckMs;
    lastCheckMs = nowMs;
    if (nowMs >= nextDecayMs) {
      nextDecayMs = nowMs + HALF_LIFE_MS;
      countedMs /= 2;
      for (int slot = 0; slot < commands.length; slot++) {
        commands[slot] /= 2;
      }
    }
  }

  double perMinute(int slot) {
    return countedMs < 1 ? 0 : commands[slot] * 60_000 / countedMs;
  }
}
