package io.vedette.node.subsystem.drill;

import io.vedette.auth.acl.Users;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import java.util.function.BooleanSupplier;

/**
 * Implements {@code VEDETTE DRILL}, with which {@code vedette drill} injects a fault into a
 * master's process, at every feature level. It requires {@code enable-drills} and either a cluster
 * member or a user with a password and all permissions. The forms are {@code END | PAUSE ms |
 * SUSPEND ms | FREEZE ms | CUT ms | SLOW-DISK ms delay-ms}, with times from 1 to 600,000 ms. The
 * reply {@code +OK} precedes the fault.
 *
 * <p>{@code END} ends the process, and {@code PAUSE} pauses it. {@code SUSPEND} also stops its
 * monotonic clock, and {@code FREEZE} both clocks. {@code CUT} cuts it off from the network, and
 * {@code SLOW-DISK} delays its disk operations by {@code delay-ms}.
 */
public final class DrillCommand {
  private static final long MAX_MS = 600_000;

  /** The faults that can be injected. Each starts shortly after the call. */
  interface Faults {
    void end();

    void pause(long ms);

    /**
     * Like {@link #pause}, but also stops the monotonic clock.
     *
     * @param includesWallClock whether the wall clock stops as well
     */
    void suspend(long ms, boolean includesWallClock);

    void cutOff(long ms);

    void slowDisk(long ms, long delayMs);
  }

  private final boolean isEnabled;
  private final Users users;
  private final BooleanSupplier usesDisk;
  private final Faults faults;

  DrillCommand(boolean isEnabled, Users users, BooleanSupplier usesDisk, Faults faults) {
    this.isEnabled = isEnabled;
    this.users = users;
    this.usesDisk = usesDisk;
    this.faults = faults;
  }

  /**
   * Adds the command.
   *
   * @param users used to reject a default user that needs no password
   * @param usesDisk whether the copy writes an append-only file
   */
  public static void register(
      Commands commands, boolean isEnabled, Users users, BooleanSupplier usesDisk) {
    commands.register(
        "vedette|drill", new DrillCommand(isEnabled, users, usesDisk, new ProcessFaults())::run);
  }

  void run(Execution x) {
    if (!isEnabled) {
      throw new CommandError("ERR drills are disabled on this process: enable-drills is no");
    }
    boolean isProven =
        x.session().account() != users.defaultUser()
            || !users.defaultUser().user().needsNoPassword();
    if (!isProven || !x.session().account().user().isUnlimited()) {
      throw new CommandError(
          "NOPERM drills require a cluster member, or a user with all permissions and a password");
    }
    if (x.is(2, "END") && x.argumentCount() == 3) {
      faults.end();
    } else if (x.is(2, "PAUSE") && x.argumentCount() == 4) {
      faults.pause(ms(x, 3));
    } else if (x.is(2, "SUSPEND") && x.argumentCount() == 4) {
      faults.suspend(ms(x, 3), false);
    } else if (x.is(2, "FREEZE") && x.argumentCount() == 4) {
      faults.suspend(ms(x, 3), true);
    } else if (x.is(2, "CUT") && x.argumentCount() == 4) {
      faults.cutOff(ms(x, 3));
    } else if (x.is(2, "SLOW-DISK") && x.argumentCount() == 5) {
      if (!usesDisk.getAsBoolean()) {
        throw new CommandError("ERR the slow-disk drill has no effect because appendonly is no");
      }
      faults.slowDisk(ms(x, 3), ms(x, 4));
    } else {
      throw new CommandError(
          "ERR invalid drill; expected END, PAUSE ms, SUSPEND ms, FREEZE ms, CUT ms or"
              + " SLOW-DISK ms delay-ms");
    }
    x.reply().ok();
  }

  private static long ms(Execution x, int argument) {
    long ms = x.integer(argument);
    if (ms < 1 || ms > MAX_MS) {
      throw new CommandError("ERR milliseconds must be between 1 and " + MAX_MS);
    }
    return ms;
  }
}
