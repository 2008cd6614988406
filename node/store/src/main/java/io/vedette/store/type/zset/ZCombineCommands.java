package io.vedette.store.type.zset;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.command.SourceKeys;
import io.vedette.store.command.WorkingMemory;
import io.vedette.store.event.EventClass;
import io.vedette.store.type.zset.ZCombination.Operation;
import java.util.Arrays;
import java.util.Locale;

/** Implements ZUNION, ZINTER, ZDIFF, their STORE variants, and ZINTERCARD. */
final class ZCombineCommands {
  private static final int TARGET = 1;

  private ZCombineCommands() {}

  static void register(Commands commands) {
    for (Operation operation : Operation.values()) {
      String name = "z" + operation.name().toLowerCase(Locale.ROOT);
      commands
          .register(name, x -> answer(x, operation))
          .register(name + "store", x -> store(x, operation));
    }
    commands.register("zintercard", ZCombineCommands::count);
  }

  private static void answer(Execution x, Operation operation) {
    Request request = new Request(x, 1, operation, Request.Kind.ANSWER);
    byte[][] elements = ScoredMember.sorted(request.combination().result(new WorkingMemory(x)));
    ZSetCursor cursor = ZSetCursor.over(elements);
    ZRangeCommands.reply(x.reply(), cursor, elements.length, request.withScores);
  }

  private static void store(Execution x, Operation operation) {
    Request request = new Request(x, 2, operation, Request.Kind.STORE);
    ZSetValue result = ZSetValue.of(request.combination().result(new WorkingMemory(x)), x.limits());
    x.store(TARGET, result, EventClass.ZSET, x.spec().name());
    if (request.merge == ScoreMerge.COUNT && x.changes() > 0) {
      replicateResult(x, result);
    }
    x.reply().integer(result.elements());
  }

  /** Replicates the result, for replicas that do not support the command's options. */
  private static void replicateResult(Execution x, ZSetValue result) {
    Effects effects = x.effects().together();
    effects.deletion(x, TARGET, false);
    if (result.elements() > 0) {
      effects.command(2 + 2 * (int) result.elements()).arg("ZADD").arg(x, TARGET);
      for (ZSetCursor at = result.all(); at.next(); ) {
        effects.arg(Double.toString(at.score())).arg(at.bytes(), at.offset(), at.length());
      }
    }
  }

  private static void count(Execution x) {
    Request request = new Request(x, 1, Operation.INTER, Request.Kind.COUNT);
    x.reply().integer(request.combination().count(request.limit));
  }

  /** The parsed arguments, starting at {@code numkeys}. */
  private static final class Request {
    enum Kind {
      ANSWER,
      STORE,
      COUNT
    }

    private final Execution x;
    private final Operation operation;
    private final Kind kind;
    private final ScoreSource[] sources;
    private final double[] weights;
    private ScoreMerge merge = ScoreMerge.SUM;
    private boolean withScores;
    private long limit;

    Request(Execution x, int numkeys, Operation operation, Kind kind) {
      this.x = x;
      this.operation = operation;
      this.kind = kind;
      long keys = x.integer(numkeys);
      if (keys < 1) {
        throw new CommandError(
            "ERR at least 1 input key is needed for '" + x.spec().name() + "' command");
      }
      int firstKey = numkeys + 1;
      if (keys > x.argumentCount() - firstKey) {
        throw CommandError.SYNTAX;
      }
      sources =
          SourceKeys.find(x, firstKey, firstKey + (int) keys, ScoreSource::ofEntry)
              .toArray(ScoreSource[]::new);
      weights = new double[(int) keys];
      Arrays.fill(weights, 1);
      options(firstKey + (int) keys);
    }

    private void options(int first) {
      int i = first;
      while (i < x.argumentCount()) {
        int left = x.argumentCount() - i;
        boolean scores = operation != Operation.DIFF && kind != Kind.COUNT;
        if (scores && left > sources.length && x.is(i, "WEIGHTS")) {
          weights(i + 1);
          i += 1 + sources.length;
        } else if (scores && left > 1 && x.is(i, "AGGREGATE")) {
          merge = merge(i + 1);
          i += 2;
        } else if (kind == Kind.ANSWER && x.is(i, "WITHSCORES")) {
          withScores = true;
          i++;
        } else if (kind == Kind.COUNT && left > 1 && x.is(i, "LIMIT")) {
          limit = x.integerAtLeast(i + 1, 0, "ERR LIMIT can't be negative");
          i += 2;
        } else {
          throw CommandError.SYNTAX;
        }
      }
    }

    private void weights(int first) {
      for (int i = 0; i < weights.length; i++) {
        int argument = first + i;
        weights[i] = ScoreText.parse(x.bytes(), x.offset(argument), x.length(argument));
        if (Double.isNaN(weights[i])) {
          throw new CommandError("ERR weight value is not a float");
        }
      }
    }

    private ScoreMerge merge(int argument) {
      for (ScoreMerge known : ScoreMerge.values()) {
        if (x.is(argument, known.name())) {
          return known;
        }
      }
      throw CommandError.SYNTAX;
    }

    ZCombination combination() {
      return new ZCombination(operation, sources, weights, merge);
    }
  }
}
