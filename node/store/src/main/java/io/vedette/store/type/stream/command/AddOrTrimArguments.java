package io.vedette.store.type.stream.command;

import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.type.stream.EntryRemoval;
import io.vedette.store.type.stream.ReferencePolicy;
import io.vedette.store.type.stream.StreamValue;
import io.vedette.store.type.stream.TrimRequest;
import io.vedette.store.type.stream.entry.StreamId;
import java.util.stream.IntStream;

/** Reads the options of XADD and XTRIM, with Redis's errors in Redis's order. */
final class AddOrTrimArguments {
  private static final int FIRST_OPTION = 2;

  /** The default LIMIT of an approximate trim, in nodes. */
  private static final long USUAL_LIMIT_NODES = 100;

  private static final long USUAL_LIMIT = 10_000;
  private static final long MAX_USUAL_LIMIT = 1_000_000;

  private static final CommandError TWO_THRESHOLDS =
      syntax("MAXLEN and MINID options at the same time are not compatible");
  private static final CommandError NEGATIVE_MAXLEN =
      new CommandError("ERR The MAXLEN argument must be >= 0.");
  private static final CommandError NEGATIVE_LIMIT =
      new CommandError("ERR The LIMIT argument must be >= 0.");
  private static final CommandError LIMIT_WITHOUT_STRATEGY =
      syntax("LIMIT cannot be used without specifying a trimming strategy");
  private static final CommandError NO_THRESHOLD =
      syntax("XTRIM must be called with a trimming strategy");
  private static final CommandError LIMIT_WITH_EXACT_TRIM =
      syntax("LIMIT cannot be used without the special ~ option");

  private final Execution x;
  private boolean createsNothing;
  private boolean approximate;
  private long maxLength;
  private StreamId minId;
  private int thresholdArgument;
  private long limit;
  private int limitArgument;
  private ReferencePolicy policy = ReferencePolicy.KEEPREF;
  private int policyArgument;

  /** The argument index of IDMP or IDMPAUTO; 0 for none. */
  private int producerOption;

  /** The argument index of XADD's ID, which the fields follow. */
  private int idArgument;

  private StreamId id;
  private boolean choosesSequence;

  private AddOrTrimArguments(Execution x) {
    this.x = x;
  }

  private static CommandError syntax(String text) {
    return new CommandError("ERR syntax error, " + text);
  }

  static AddOrTrimArguments ofAdd(Execution x) {
    AddOrTrimArguments arguments = new AddOrTrimArguments(x);
    int i = FIRST_OPTION;
    while (i < x.argumentCount() && !x.is(i, "*")) {
      int next = arguments.option(i);
      if (next == i && x.is(i, "NOMKSTREAM")) {
        arguments.createsNothing = true;
        next++;
      }
      if (next == i) {
        next = arguments.producer(i);
      }
      if (next == i) {
        break;
      }
      i = next;
    }
    arguments.idArgument = i;
    // The first non-option must be an ID. Its error takes precedence over option errors.
    if (i < x.argumentCount() && !x.is(i, "*")) {
      arguments.choosesSequence = StreamIdText.leavesSequenceOpen(x, i);
      arguments.id =
          arguments.choosesSequence ? StreamIdText.parseOpen(x, i) : StreamIdText.parse(x, i);
      if (arguments.producerOption != 0 && x.session().kind() != ClientKind.MASTER) {
        throw syntax("IDMP/IDMPAUTO can be used only with auto-generated IDs");
      }
    }
    arguments.checkThreshold();
    arguments.checkLimit();
    return arguments;
  }

  static AddOrTrimArguments ofTrim(Execution x) {
    AddOrTrimArguments arguments = new AddOrTrimArguments(x);
    for (int i = FIRST_OPTION; i < x.argumentCount(); ) {
      int next = arguments.option(i);
      if (next == i) {
        throw CommandError.SYNTAX;
      }
      i = next;
    }
    arguments.checkThreshold();
    if (arguments.thresholdArgument == 0) {
      throw NO_THRESHOLD;
    }
    arguments.checkLimit();
    return arguments;
  }

  /** Parses a trim option; returns the next index, or {@code at} if it is not a trim option. */
  private int option(int at) {
    boolean more = at + 1 < x.argumentCount();
    if (more && (x.is(at, "MAXLEN") || x.is(at, "MINID"))) {
      return threshold(at, x.is(at, "MINID"));
    }
    if (more && x.is(at, "LIMIT")) {
      limit = x.integer(at + 1);
      if (limit < 0) {
        throw NEGATIVE_LIMIT;
      }
      limitArgument = at;
      return at + 2;
    }
    ReferencePolicy named = policyArgument == 0 ? ReferencePolicy.named(x, at) : null;
    if (named != null) {
      policy = named;
      policyArgument = at;
      return at + 1;
    }
    return at;
  }

  /** Parses IDMP or IDMPAUTO; returns the same as {@link #option}. */
  private int producer(int at) {
    int words = x.is(at, "IDMP") ? 3 : x.is(at, "IDMPAUTO") ? 2 : 0;
    if (words == 0 || at + words > x.argumentCount()) {
      return at;
    }
    if (producerOption != 0) {
      throw syntax("IDMP/IDMPAUTO specified multiple times");
    }
    if (x.length(at + 1) == 0) {
      throw syntax((words == 3 ? "IDMP" : "IDMPAUTO") + " requires a non-empty producer ID");
    }
    if (words == 3 && x.length(at + 2) == 0) {
      throw syntax("IDMP requires a non-empty idempotent ID");
    }
    producerOption = at;
    return at + words;
  }

  /** Returns the name of the idempotent producer; null if there is none. */
  byte[] producerName() {
    return producerOption == 0 ? null : x.copy(producerOption + 1);
  }

  /** Returns the idempotent ID of a producer's message. */
  byte[] messageName() {
    return x.is(producerOption, "IDMP")
        ? x.copy(producerOption + 2)
        : ContentId.of(
            IntStream.range(idArgument + 1, x.argumentCount()).mapToObj(x::copy).toList());
  }

  /** Returns the removal that applies the reference policy; null if groups do not matter. */
  EntryRemoval removal(StreamValue stream) {
    return policy == ReferencePolicy.KEEPREF || thresholdArgument == 0
        ? null
        : new EntryRemoval(stream, policy);
  }

  private int threshold(int at, boolean byId) {
    if (thresholdArgument != 0) {
      throw TWO_THRESHOLDS;
    }
    int value = at + 1;
    boolean marked = at + 2 < x.argumentCount() && (x.is(value, "~") || x.is(value, "="));
    if (marked) {
      approximate = x.is(value, "~");
      value++;
    }
    if (byId) {
      minId = StreamIdText.parse(x, value);
    } else {
      maxLength = x.integer(value);
      if (maxLength < 0) {
        throw NEGATIVE_MAXLEN;
      }
    }
    thresholdArgument = value;
    return value + 1;
  }

  private void checkThreshold() {
    if (limit != 0 && thresholdArgument == 0) {
      throw LIMIT_WITHOUT_STRATEGY;
    }
  }

  private void checkLimit() {
    if (x.session().kind() == ClientKind.MASTER) {
      // Apply a master's trim in full, even if Redis replicated the LIMIT option.
      limit = 0;
    } else if (limitArgument != 0) {
      if (!approximate) {
        throw LIMIT_WITH_EXACT_TRIM;
      }
    } else if (approximate) {
      long nodes = x.limits().streamNodeMaxEntries;
      limit =
          nodes <= 0
              ? USUAL_LIMIT
              : Math.min(MAX_USUAL_LIMIT, Math.min(nodes, MAX_USUAL_LIMIT) * USUAL_LIMIT_NODES);
    }
  }

  /** Whether NOMKSTREAM was given. */
  boolean createsNothing() {
    return createsNothing;
  }

  /** What to trim; null if nothing. */
  TrimRequest trim() {
    return thresholdArgument == 0
        ? null
        : new TrimRequest(minId, maxLength, approximate, limit, thresholdArgument);
  }

  int idArgument() {
    return idArgument;
  }

  /** Returns XADD's ID, with sequence 0 for {@code ms-*}; null for {@code *}. */
  StreamId id() {
    return id;
  }

  /** Whether the ID has the form {@code ms-*}. */
  boolean choosesSequence() {
    return choosesSequence;
  }

  /** Returns how many arguments the replicated command omits: LIMIT, its count, and the policy. */
  int omitted() {
    return (limitArgument == 0 ? 0 : 2) + (policyArgument == 0 ? 0 : 1);
  }

  /** Appends an argument to the replicated command, rewriting or omitting it as needed. */
  void effectArgument(Effects effects, int argument, TrimRequest trim, StreamValue stream) {
    if (policyArgument != 0 && argument == policyArgument
        || limitArgument != 0 && (argument == limitArgument || argument == limitArgument + 1)) {
      return;
    }
    if (trim != null && trim.rewrites(argument)) {
      trim.rewrite(effects, argument, stream);
    } else {
      effects.arg(x.bytes(), x.offset(argument), x.length(argument));
    }
  }
}
