package io.vedette.node.proxy.gather;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.shared.RunningSave;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.link.ShardTarget;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.ProxyCommands;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Runs SAVE or BGSAVE on all masters. Both request background saves and poll for their outcome, so
 * a long save neither blocks a shared connection nor runs into a timeout. If a master changes or
 * slots move meanwhile, all masters save again. Confined to the client's event loop.
 */
public final class DatabaseSave {
  private static final long POLL_MS = 50;

  /** When the client gets its reply. */
  public enum Acknowledgment {
    WHEN_STARTED,
    WHEN_SAVED
  }

  private final ProxyCore core;
  private final RunningSave running;
  private final Acknowledgment acknowledgment;
  private List<ShardTarget> masters;

  /** The command's position in the reply order; null once it is answered. */
  private PendingCommand place;

  private DatabaseSave(
      ProxyCore core, RunningSave running, Acknowledgment acknowledgment, PendingCommand place) {
    this.core = core;
    this.running = running;
    this.acknowledgment = acknowledgment;
    this.place = place;
  }

  /**
   * Starts a save, unless this proxy is running one. The client's earlier writes must have been
   * answered.
   */
  public static boolean tryStart(
      ProxyCore core, ProxySession session, RunningSave running, Acknowledgment acknowledgment) {
    if (!running.tryBegin()) {
      return false;
    }
    new DatabaseSave(core, running, acknowledgment, session.begin(PendingCommand.Kind.READ, 0))
        .readLastSave();
    session.pauseUntilAnswered();
    return true;
  }

  private void readLastSave() {
    masters = currentMasters();
    askAll(
        _ -> CommandText.of("LASTSAVE"),
        times -> {
          if (running.heldLastSaveSeconds().isEmpty()) {
            running.holdLastSave(Arrays.stream(times).min().orElseThrow());
          }
          // A shard answers DBSIZE once it has applied the acknowledged cross-shard transactions.
          askAll(_ -> CommandText.of("DBSIZE"), _ -> requestSaves());
        });
  }

  private void requestSaves() {
    long lastSaveSeconds = running.heldLastSaveSeconds().orElseThrow();
    askAll(
        _ -> request(ProxyCommands.SAVE, lastSaveSeconds),
        numbers -> {
          if (acknowledgment == Acknowledgment.WHEN_STARTED) {
            answer("+Background saving started");
          }
          poll(numbers);
        });
  }

  private void poll(long[] saveNumbers) {
    askAll(
        shard -> request(ProxyCommands.SAVED, saveNumbers[shard]),
        outcomes -> {
          if (Arrays.stream(outcomes).allMatch(outcome -> outcome == 1)) {
            end("+OK");
          } else {
            core.after(POLL_MS, () -> poll(saveNumbers));
          }
        });
  }

  private static byte[] request(String subcommand, long argument) {
    return CommandText.of(ProxyCommands.VEDETTE, subcommand, Long.toString(argument));
  }

  private List<ShardTarget> currentMasters() {
    return IntStream.range(0, core.routing().shards())
        .mapToObj(shard -> core.shard(shard).target())
        .toList();
  }

  private void askAll(IntFunction<byte[]> requests, Consumer<long[]> next) {
    new Round(requests, next).send();
  }

  private void end(String line) {
    running.end();
    answer(line);
  }

  private void answer(String line) {
    PendingCommand waiting = place;
    place = null;
    if (waiting != null) {
      waiting.answer((line + "\r\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  /** One request to each master, with an integer as its reply. */
  private final class Round {
    private final IntFunction<byte[]> requests;
    private final Consumer<long[]> next;
    private final byte[][] replies = new byte[masters.size()][];
    private int missing;

    Round(IntFunction<byte[]> requests, Consumer<long[]> next) {
      this.requests = requests;
      this.next = next;
    }

    void send() {
      if (!masters.equals(currentMasters())) {
        readLastSave();
        return;
      }
      missing = replies.length;
      for (int i = 0; i < replies.length; i++) {
        int shard = i;
        core.shard(shard).askMaster(requests.apply(shard), reply -> onReply(shard, reply));
      }
    }

    private void onReply(int shard, byte[] reply) {
      replies[shard] = reply;
      if (--missing == 0) {
        // A reply can arrive while a topology is only partly applied.
        core.after(0, this::complete);
      }
    }

    private void complete() {
      if (!masters.equals(currentMasters())) {
        readLastSave();
        return;
      }
      for (int shard = 0; shard < replies.length; shard++) {
        if (replies[shard][0] == '-') {
          onError(masters.get(shard).shard(), replies[shard]);
          return;
        }
      }
      next.accept(
          Arrays.stream(replies).mapToLong(reply -> ReplyBytes.numberOf(reply, 0)).toArray());
    }

    private void onError(String shard, byte[] reply) {
      String error = new String(reply, StandardCharsets.UTF_8).strip();
      if (ErrorCode.startOf(error.substring(1)).equals(Optional.of(ErrorCode.ERR))) {
        end("-ERR cannot save " + shard + ":" + error.substring(error.indexOf(' ')));
      } else if (place == null || ShardError.of(reply, 0, reply.length) == ShardError.COUNTING) {
        // An acknowledged BGSAVE has no client that could retry.
        core.after(POLL_MS, this::send);
      } else {
        end(error);
      }
    }
  }
}
