package io.vedette.store.type.hash;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.RandomSample;
import io.vedette.store.type.hash.FieldReplies.Form;
import java.util.random.RandomGenerator;

/** HRANDFIELD: random fields, with or without repetition. */
final class HashRandomCommand {
  private static final int COUNT = 2;
  private static final int WITH_VALUES = 3;

  /** The number of fields between two checks of the reply size limit. */
  private static final long FIELDS_PER_CHECK = 1000;

  private HashRandomCommand() {}

  static void register(Commands commands) {
    commands.register("hrandfield", HashRandomCommand::randField);
  }

  static void randField(Execution x) {
    if (x.argumentCount() == COUNT) {
      one(x);
      return;
    }
    long count = RandomSample.count(x, COUNT);
    boolean withValues = x.argumentCount() > WITH_VALUES;
    if (x.argumentCount() > WITH_VALUES + 1 || withValues && !x.is(WITH_VALUES, "WITHVALUES")) {
      throw CommandError.SYNTAX;
    }
    if (withValues && Math.abs(count) > Long.MAX_VALUE / 2) {
      throw new CommandError("ERR value is out of range");
    }
    HashValue hash = HashLookup.forSampling(x);
    if (hash == null || count == 0) {
      x.reply().array(0);
    } else if (count < 0) {
      repeating(x, hash, -count, withValues);
    } else {
      distinct(x, hash, count, withValues);
    }
  }

  private static void one(Execution x) {
    HashValue hash = HashLookup.forSampling(x);
    if (hash == null) {
      x.reply().nullBulk();
    } else {
      hash.random(x.keyspace().random(), 1, new FieldReplies(x.reply(), Form.NAME));
    }
  }

  private static void repeating(Execution x, HashValue hash, long count, boolean withValues) {
    ReplyBuffer reply = x.reply();
    if (count > ReplyBuffer.MAX_ELEMENTS) {
      throw new CommandError("ERR value is out of range");
    }
    begin(reply, count, withValues);
    HashValue.PairVisitor visitor = new FieldReplies(reply, form(reply, withValues));
    for (long left = count; left > 0 && !reply.isOverfull(); left -= FIELDS_PER_CHECK) {
      hash.random(x.keyspace().random(), Math.min(left, FIELDS_PER_CHECK), visitor);
    }
  }

  /**
   * Writes the array header. Fields and values alternate in RESP2, and each pair is an array in
   * RESP3.
   */
  private static void begin(ReplyBuffer reply, long fields, boolean withValues) {
    long elements = withValues && reply.protocol() == 2 ? 2 * fields : fields;
    reply.array((int) elements);
  }

  private static Form form(ReplyBuffer reply, boolean withValues) {
    if (!withValues) {
      return Form.NAME;
    }
    return reply.protocol() == 3 ? Form.PAIR : Form.NAME_AND_VALUE;
  }

  private static void distinct(Execution x, HashValue hash, long count, boolean withValues) {
    ReplyBuffer reply = x.reply();
    int size = (int) hash.elements();
    int wanted = (int) Math.min(count, size);
    begin(reply, wanted, withValues);
    Form form = form(reply, withValues);
    RandomGenerator random = x.keyspace().random();
    if (hash.isPacked() || !RandomSample.isSparse(wanted, size)) {
      hash.forEach(new FieldReplies(reply, form, selection(wanted, size, random)));
      return;
    }
    RandomSample seen = new RandomSample();
    FieldReplies unseen = new FieldReplies(reply, form, seen::add);
    while (seen.size() < wanted) {
      hash.random(random, 1, unseen);
    }
  }

  /** Returns a filter that picks distinct fields in one pass (selection sampling). */
  private static FieldReplies.Filter selection(int wanted, int size, RandomGenerator random) {
    int[] left = {size, wanted};
    return (_, _, _) -> {
      boolean isPicked = random.nextInt(left[0]--) < left[1];
      left[1] -= isPicked ? 1 : 0;
      return isPicked;
    };
  }
}
