package io.vedette.node.proxy.client.latency;

import io.vedette.node.proxy.upstream.codec.BufferedRequest;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.StoredRequest;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.client.SlowLogRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Extracts the {@linkplain SlowReport#commands commands of a slow report} from a request. The
 * request can be very large, so only the bytes that the slow log keeps are copied.
 */
public final class RequestExcerpts {
  private static final int MAX_COMMANDS = 16;

  /** Bounds a report, however much the settings allow. The last excerpt can exceed it by 5 KB. */
  private static final int BUDGET_BYTES = 16 << 10;

  private static final int ARGUMENT_OVERHEAD_BYTES = 16;

  // Redis's default limits, for a command that exceeds the budget.
  private static final int SHORT_ARGUMENTS = 32;
  private static final int SHORT_ARGUMENT_BYTES = 128;

  /** Enough to recognize a command and its secrets, however little the slow log keeps. */
  private static final int MIN_PREFIX_BYTES = 32;

  /** The arguments of {@code VEDETTE FOR} that precede the client's command. */
  private static final int WRAPPER_ARGUMENTS = 4;

  private static final byte[] WRAPPER =
      ReplyBytes.ascii(
          "$7\r\n" + ProxyCommands.VEDETTE + "\r\n$3\r\n" + ProxyCommands.FOR + "\r\n");
  private static final byte[][] EXEC = {ReplyBytes.ascii("EXEC")};

  /** Reading or resetting the logs must not fill them. */
  private static final Set<String> DIAGNOSTICS = Set.of("slowlog", "commandlog", "latency");

  private final SlowLogRules rules;
  private final byte[] bytes;
  private final int end;
  private final List<byte[][]> excerpts = new ArrayList<>();
  private int at;
  private long remainingBytes = BUDGET_BYTES;
  private boolean isTransaction;
  private PagedBytes largeValue;
  private int largeValueAt;

  private RequestExcerpts(SlowLogRules rules, byte[] bytes, int offset, int length) {
    this.rules = rules;
    this.bytes = bytes;
    this.at = offset;
    this.end = offset + length;
  }

  public static List<byte[][]> of(StoredRequest request, SlowLogRules rules) {
    RequestExcerpts reader =
        new RequestExcerpts(rules, request.array(), request.offset(), request.length());
    reader.largeValue = request.pages();
    reader.largeValueAt = request.offset() + request.pagesAt();
    return reader.readAll();
  }

  public static List<byte[][]> of(byte[] requests, boolean isTransaction, SlowLogRules rules) {
    RequestExcerpts reader = new RequestExcerpts(rules, requests, 0, requests.length);
    reader.isTransaction = isTransaction;
    return reader.readAll();
  }

  private List<byte[][]> readAll() {
    while (at < end && excerpts.size() < MAX_COMMANDS && remainingBytes > 0) {
      readCommand();
    }
    if (isTransaction) {
      excerpts.add(EXEC);
    }
    return excerpts;
  }

  private void readCommand() {
    int count = readHeader();
    if (ReplyBytes.startsWith(WRAPPER, bytes, at, end)) {
      skipArguments(WRAPPER_ARGUMENTS);
      count -= WRAPPER_ARGUMENTS;
    }
    long neededBytes = measureExcerpt(count);
    SlowLogRules limits = neededBytes <= remainingBytes ? rules : shortRules();
    CommandBatch prefixes = new CommandBatch();
    int[] lengths = new int[Math.min(count, limits.maxArguments())];
    for (int i = 0; i < lengths.length; i++) {
      lengths[i] = readHeader();
      prefixes.add(readPrefix(lengths[i], limits));
    }
    prefixes.complete();
    skipArguments(count - lengths.length);

    CommandSpec spec = resolve(prefixes);
    if (spec == null || SlowLogRules.isInternal(spec, prefixes, 0)) {
      return;
    }
    if (spec.name().equals("multi") || spec.name().equals("exec")) {
      isTransaction = true;
    } else {
      remainingBytes -= neededBytes;
      excerpts.add(limits.excerpt(spec, prefixes, 0, count, i -> lengths[i]));
    }
  }

  /** Returns the size of the next arguments' excerpt, without consuming them. */
  private long measureExcerpt(int count) {
    int start = at;
    long size = 0;
    for (int i = 0; i < Math.min(count, rules.maxArguments()) && size <= remainingBytes; i++) {
      int length = readHeader();
      size += ARGUMENT_OVERHEAD_BYTES + (long) Math.min(length, rules.maxArgumentBytes());
      skipValue(length);
    }
    at = start;
    return size;
  }

  private SlowLogRules shortRules() {
    return new SlowLogRules(
        rules.thresholdMicros(),
        Math.min(rules.maxArguments(), SHORT_ARGUMENTS),
        Math.min(rules.maxArgumentBytes(), SHORT_ARGUMENT_BYTES));
  }

  /** Returns null for a command that is not reported. */
  private static CommandSpec resolve(CommandBatch command) {
    CommandSpec spec =
        CommandTable.standard().find(command.bytes(), command.offset(0, 0), command.length(0, 0));
    if (spec == null || DIAGNOSTICS.contains(spec.name())) {
      return null;
    }
    return spec.isContainer() && command.argumentCount(0) > 1
        ? spec.subcommand(command.bytes(), command.offset(0, 1), command.length(0, 1))
        : spec;
  }

  private int readHeader() {
    int number = (int) ReplyBytes.numberOf(bytes, at);
    at = BufferedRequest.afterLine(bytes, at);
    return number;
  }

  private byte[] readPrefix(int length, SlowLogRules limits) {
    byte[] prefix =
        new byte[Math.min(length, Math.max(MIN_PREFIX_BYTES, limits.maxArgumentBytes()))];
    if (isAtLargeValue()) {
      largeValue.copyTo(0, prefix, 0, prefix.length);
    } else {
      System.arraycopy(bytes, at, prefix, 0, prefix.length);
    }
    skipValue(length);
    return prefix;
  }

  private void skipArguments(int count) {
    for (int i = 0; i < count; i++) {
      skipValue(readHeader());
    }
  }

  private void skipValue(int length) {
    at += (isAtLargeValue() ? 0 : length) + 2;
  }

  private boolean isAtLargeValue() {
    return largeValue != null && at == largeValueAt;
  }
}
