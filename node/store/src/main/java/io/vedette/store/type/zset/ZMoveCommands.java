package io.vedette.store.type.zset;

import io.vedette.store.command.BlockTimeout;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.command.KeyWait;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.value.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Implements the commands that move members, with their scores, to another sorted set. They are
 * replicated as ZADD and a removal, which older servers understand.
 */
public final class ZMoveCommands {
  private static final int SOURCE = 1;
  private static final int TARGET = 2;
  private static final int SELECTION = 3;

  /** The index of the timeout of BZMOVE. */
  public static final int TIMEOUT = 4;

  private record Member(byte[] name, double score) {}

  private ZMoveCommands() {}

  static void register(Commands commands) {
    commands
        .register("zmove", ZMoveCommands::move)
        .register("bzmove", ZMoveCommands::moveBlocking)
        .register("zmovemember", ZMoveCommands::moveNamed);
  }

  private static void move(Execution x) {
    boolean hasMoved;
    if (x.is(SELECTION, "BYSCORE") && x.argumentCount() > SELECTION + 2) {
      ScoreRange range = ScoreRange.parse(x, SELECTION + 1, SELECTION + 2);
      hasMoved = moveRange(x, range, false, count(x, SELECTION + 3, Long.MAX_VALUE), "zrem");
    } else {
      hasMoved = moveFromEnd(x, isHighest(x), count(x, SELECTION + 1, 1));
    }
    if (!hasMoved) {
      x.reply().nullArray();
    }
  }

  /** Validates the arguments of BZMOVE, and returns whether it waits for an empty source. */
  public static boolean mayBlock(Execution x) {
    isHighest(x);
    return count(x, TIMEOUT + 1, 1) > 0 && !x.isSame(SOURCE, TARGET);
  }

  private static void moveBlocking(Execution x) {
    boolean mayBlock = mayBlock(x);
    long timeoutMs = BlockTimeout.ofSeconds(x, TIMEOUT);
    if (!moveFromEnd(x, isHighest(x), count(x, TIMEOUT + 1, 1))
        && !(mayBlock && x.waitFor(new KeyWait(ValueType.ZSET, SOURCE, 1, timeoutMs)))) {
      x.reply().nullArray();
    }
  }

  private static boolean isHighest(Execution x) {
    if (!x.is(SELECTION, "MIN") && !x.is(SELECTION, "MAX")) {
      throw CommandError.SYNTAX;
    }
    return x.is(SELECTION, "MAX");
  }

  /** Parses the COUNT option, which must be the end of the command if it is present. */
  private static long count(Execution x, int option, long byDefault) {
    if (x.argumentCount() == option) {
      return byDefault;
    }
    if (x.argumentCount() != option + 2 || !x.is(option, "COUNT")) {
      throw CommandError.SYNTAX;
    }
    return x.integerAtLeast(option + 1, 0, "ERR value is out of range, must be positive");
  }

  private static boolean moveFromEnd(Execution x, boolean isHighest, long count) {
    ElementRange all = set -> new RankRange(0, (int) set.elements());
    return moveRange(x, all, isHighest, count, isHighest ? "zpopmax" : "zpopmin");
  }

  private static boolean moveRange(
      Execution x, ElementRange range, boolean fromHighest, long count, String event) {
    ZSetValue source = x.findForWrite(SOURCE, ZSetValue.KIND);
    if (source == null || x.isSame(SOURCE, TARGET)) {
      return false;
    }
    ZSetValue target = x.findOrCreate(TARGET, ZSetValue.KIND);
    List<Member> members = new ArrayList<>();
    RankRange ranks = range.in(source).limited(0, count, fromHighest);
    if (ranks.size() > 0) {
      for (ZSetCursor at = source.cursor(ranks, fromHighest); at.next(); ) {
        byte[] name = Arrays.copyOfRange(at.bytes(), at.offset(), at.offset() + at.length());
        members.add(new Member(name, at.score()));
      }
      source.remove(ranks);
    }
    return store(x, source, target, members, event);
  }

  private static void moveNamed(Execution x) {
    boolean onlyNew = x.is(SELECTION, "NX");
    boolean onlyExisting = x.is(SELECTION, "XX");
    int keyword = onlyNew || onlyExisting ? SELECTION + 1 : SELECTION;
    if (!x.is(keyword, "MEMBERS")) {
      throw CommandError.SYNTAX;
    }
    long count = x.integerAtLeast(keyword + 1, 1, "ERR nummembers should be greater than 0");
    if (count != x.argumentCount() - keyword - 2) {
      throw new CommandError("ERR nummembers must match the number of members");
    }
    ZSetValue source = x.findForWrite(SOURCE, ZSetValue.KIND);
    if (source == null || x.isSame(SOURCE, TARGET)) {
      x.reply().nullArray();
      return;
    }
    ZSetValue target = x.findOrCreate(TARGET, ZSetValue.KIND);
    List<Member> members = new ArrayList<>();
    for (int i = keyword + 2; i < x.argumentCount(); i++) {
      byte[] name = x.copy(i);
      double score = source.score(name, 0, name.length);
      boolean isNew = Double.isNaN(target.score(name, 0, name.length));
      if (!Double.isNaN(score) && !(isNew ? onlyExisting : onlyNew)) {
        source.remove(name, 0, name.length);
        members.add(new Member(name, score));
      }
    }
    if (!store(x, source, target, members, "zrem")) {
      x.reply().nullArray();
    }
  }

  /** Adds members that were removed from the source, and replies; false if there are none. */
  private static boolean store(
      Execution x, ZSetValue source, ZSetValue target, List<Member> members, String event) {
    if (members.isEmpty()) {
      return false;
    }
    Effects effects = x.effects().perKey();
    effects.command(2 + 2 * members.size()).arg("ZADD").arg(x, TARGET);
    x.reply().array(members.size());
    for (Member member : members) {
      target.put(x.limits(), member.score, member.name, 0, member.name.length);
      effects.arg(ScoreText.packed(member.score)).arg(member.name);
      x.reply().array(2);
      x.reply().bulk(member.name);
      ScoreText.reply(x.reply(), member.score);
    }
    if (event.equals("zrem")) {
      effects.command(2 + members.size()).arg("ZREM").arg(x, SOURCE);
      members.forEach(member -> effects.arg(member.name));
    } else {
      effects.command(3).arg(event.toUpperCase(Locale.ROOT)).arg(x, SOURCE).arg(members.size());
    }
    x.putBack(TARGET, target);
    x.notify(EventClass.ZSET, "zadd", TARGET);
    x.putBackAfterRemoval(SOURCE, source, EventClass.ZSET, event);
    x.markChanged(members.size());
    return true;
  }
}
