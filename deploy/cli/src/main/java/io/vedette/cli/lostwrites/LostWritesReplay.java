package io.vedette.cli.lostwrites;

import io.vedette.cli.client.CommandChannel;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.resp.EscapedText;
import io.vedette.protocol.resp.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Replays the lost writes whose effect is missing, in their original order. It skips the writes
 * that the cluster has resent. Before it overwrites values that may be newer, it asks for
 * confirmation once for all affected keys.
 */
public final class LostWritesReplay {
  /**
   * The numbers of writes by outcome.
   *
   * @param played replayed in this run
   * @param failed rejected by the database
   * @param left skipped because of a newer value
   * @param keyless without keys, left for the operator to apply
   * @param resent skipped because the cluster has repeated them
   */
  public record Result(long played, long failed, long left, long keyless, long resent) {}

  private final CommandChannel database;
  private final Predicate<Set<String>> overwrites;
  private final Consumer<String> errors;
  private long played;
  private long failed;
  private long left;
  private long keyless;
  private long resent;

  /**
   * @param overwrites decides whether keys with different values may be overwritten
   * @param errors receives a message for each rejected write
   */
  public LostWritesReplay(
      CommandChannel database, Predicate<Set<String>> overwrites, Consumer<String> errors) {
    this.database = database;
    this.overwrites = overwrites;
    this.errors = errors;
  }

  public Result run(LostWritesReport survey) {
    Map<LostWritesFile, BitSet> wanted = new HashMap<>();
    Set<String> contested = new HashSet<>();
    Set<String> names = new TreeSet<>();
    Set<String> changed = new HashSet<>();
    boolean isExactlyOnce = hasExactlyOnceWrites();
    survey.show((file, write, today, _) -> {
      keyless += today == LostWriteStatus.KEYLESS ? 1 : 0;
      resent += today == LostWriteStatus.RESENT ? 1 : 0;
      // A value that matches now no longer matches once an earlier write is replayed.
      boolean isUndone =
          today == LostWriteStatus.SAME && write.places().stream().anyMatch(changed::contains);
      if (today.isReplayable() || isUndone) {
        changed.addAll(write.places());
        wanted.computeIfAbsent(file, _ -> new BitSet()).set(write.number());
      }
      // A file of release 0.10 or earlier does not list the writes that were resent.
      boolean mayBeResent =
          isExactlyOnce && file.head().repeatedPosition() == 0 && !file.head().isLostToOtherSite();
      if (today.isContested() || mayBeResent && today.isReplayable()) {
        contested.addAll(write.places());
        names.addAll(write.keys());
      }
    });
    if (!contested.isEmpty() && overwrites.test(names)) {
      contested.clear();
    }
    for (LostWritesFile file : survey.files()) {
      if (wanted.containsKey(file)) {
        replayFile(file, wanted.get(file), contested);
      }
    }
    return new Result(played, failed, left, keyless, resent);
  }

  /** Whether proxies have resent the writes that were in flight, which the files also contain. */
  private boolean hasExactlyOnceWrites() {
    String mode = setting("exactly-once");
    return mode.equals("yes") || mode.equals("auto") && !setting("confirm-writes").equals("no");
  }

  private String setting(String name) {
    Reply reply = database.ask(0, List.of(List.of("CONFIG", "GET", name))).getFirst();
    return reply instanceof Reply.Many(List<Reply> pair)
            && !pair.isEmpty()
            && pair.getLast() instanceof Reply.Text(String value)
        ? value
        : "no";
  }

  private void replayFile(LostWritesFile file, BitSet wanted, Set<String> contested) {
    try (ReplayedWrites done = LostWritesReport.played(file)) {
      done.open();
      file.each(write -> {
        if (!wanted.get(write.number())) {
          return;
        }
        if (write.places().stream().anyMatch(contested::contains)) {
          left++;
          return;
        }
        replay(write, done);
      });
    } catch (IOException | UncheckedIOException e) {
      throw new ClusterException(
          "cannot record which writes of " + file.path() + " are replayed: " + e.getMessage(), e);
    }
  }

  /** Records the write first, so that no interruption can make a later run apply it again. */
  private void replay(LostWrite write, ReplayedWrites done) {
    done.add(write);
    Reply reply = database.ask(write.database(), List.of(LostWriteCheck.again(write))).getFirst();
    if (reply instanceof Reply.Failure error) {
      failed++;
      errors.accept(EscapedText.command(write.arguments()) + ": " + error.message());
      if (!(error.refusal() instanceof Refusal.Unconfirmed)) {
        done.remove(write);
      }
    } else {
      played++;
    }
  }
}
