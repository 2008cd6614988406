package io.vedette.store.type.sort;

import static io.vedette.store.type.sort.SortRequest.KEY;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.WorkingMemory;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.type.dump.DumpCommands;
import io.vedette.store.type.list.ListValue;
import io.vedette.store.type.set.SetValue;
import io.vedette.store.type.zset.ZSetValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** SORT and SORT_RO. */
public final class SortCommands {
  private static final byte[] NOTHING = {};

  /** The header of an element's array or of its weight, and the references while it is sorted. */
  private static final int OBJECT_BYTES = 32;

  /** The size of a RESTORE command without its key and payload, rounded up. */
  private static final int RESTORE_BYTES = 100;

  private SortCommands() {}

  public static void register(Commands commands) {
    commands
        .register("sort", x -> sort(x, SortRequest.parse(x, true)))
        .register("sort_ro", x -> sort(x, SortRequest.parse(x, false)));
  }

  private static void sort(Execution x, SortRequest request) {
    Object entry = x.db().find(x.bytes(), x.offset(KEY), x.length(KEY));
    boolean isSet = entry != null && Entry.type(entry) == ValueType.SET;
    if (isSet && request.isUnsorted() && (request.target() > 0 || x.isScripted())) {
      // Set order differs between servers, but STORE and scripts need a deterministic result.
      request.forceLexicographicSort();
    }
    WorkingMemory memory = new WorkingMemory(x);
    byte[][] elements = entry == null ? new byte[0][] : elements(entry, request, memory);
    if (!request.isUnsorted()) {
      order(x, elements, request, memory);
      int size = elements.length;
      elements = Arrays.copyOfRange(elements, request.from(size), request.until(size));
    }
    if (request.target() > 0) {
      store(x, elements, request, memory);
    } else {
      reply(x, elements, request);
    }
  }

  /** Returns all elements to sort or, without sorting, the LIMIT range in the requested order. */
  private static byte[][] elements(Object entry, SortRequest request, WorkingMemory memory) {
    Value value =
        switch (Entry.type(entry)) {
          case LIST -> ListValue.KIND.of(entry);
          case SET -> SetValue.KIND.of(entry);
          case ZSET -> ZSetValue.KIND.of(entry);
          default -> throw CommandError.WRONG_TYPE;
        };
    int size = (int) value.elements();
    int from = request.isUnsorted() ? request.from(size) : 0;
    int until = request.isUnsorted() ? request.until(size) : size;
    boolean isReversed = request.isUnsorted() && request.isDescending();
    memory.addElements(value, until - from);
    memory.add((long) OBJECT_BYTES * (until - from));
    return switch (value) {
      case ListValue list -> list.texts(from, until, isReversed);
      case ZSetValue set -> set.members(from, until, isReversed);
      default -> members((SetValue) value, from, until);
    };
  }

  private static byte[][] members(SetValue set, int from, int until) {
    List<byte[]> members = new ArrayList<>(until - from);
    int[] passed = new int[1];
    set.whileTrue((bytes, offset, length) -> {
      if (passed[0]++ >= from && members.size() < until - from) {
        members.add(Arrays.copyOfRange(bytes, offset, offset + length));
      }
      return members.size() < until - from;
    });
    return members.toArray(byte[][]::new);
  }

  private static void order(
      Execution x, byte[][] elements, SortRequest request, WorkingMemory memory) {
    SortPattern by = request.by();
    UnaryOperator<byte[]> weights =
        by == null ? element -> element : element -> by.value(x, element);
    if (by != null || !request.isAlphabetic()) {
      memory.add((long) OBJECT_BYTES * elements.length);
    }
    if (!request.isAlphabetic()) {
      SortOrder.byNumber(elements, weights, request.isDescending());
    } else if (by == null) {
      SortOrder.byText(elements, request.isDescending());
    } else {
      SortOrder.byText(
          elements, element -> count(weights.apply(element), memory), request.isDescending());
    }
  }

  private static byte[] count(byte[] kept, WorkingMemory memory) {
    memory.addElement(kept == null ? 0 : kept.length);
    return kept;
  }

  private static void reply(Execution x, byte[][] elements, SortRequest request) {
    List<SortPattern> gets = request.gets();
    x.reply().array(elements.length * Math.max(1, gets.size()));
    for (byte[] element : elements) {
      if (gets.isEmpty()) {
        x.reply().bulk(element);
      }
      for (SortPattern get : gets) {
        byte[] value = get.value(x, element);
        if (value == null) {
          x.reply().nullBulk();
        } else {
          x.reply().bulk(value);
        }
      }
    }
  }

  private static void store(
      Execution x, byte[][] elements, SortRequest request, WorkingMemory memory) {
    List<byte[]> results = new ArrayList<>(elements.length);
    for (byte[] element : elements) {
      if (request.gets().isEmpty()) {
        results.add(element);
      }
      for (SortPattern get : request.gets()) {
        byte[] value = get.value(x, element);
        results.add(count(value == null ? NOTHING : value, memory));
      }
    }
    memory.add(results.stream().mapToLong(result -> result.length + 2L).sum());
    ListValue list = ListValue.of(x.limits(), results);
    int size = results.size();
    boolean replicatesResult = request.by() != null || !request.gets().isEmpty();
    if (replicatesResult) {
      // Two serialized copies of the list take the place of the elements.
      results.clear();
      Arrays.fill(elements, null);
      new WorkingMemory(x).add(list.memoryBytes() + 2 * list.serializedBytes());
    }
    x.store(request.target(), list, EventClass.LIST, "sortstore");
    if (size > 0) {
      x.markChanged(size - 1L);
      if (replicatesResult) {
        replicateResult(x, list, request.target());
      }
    }
    x.reply().integer(size);
  }

  /**
   * Replicates the list itself. The keys that patterns name may be missing where the stream is
   * applied, and Redis does not define the order of elements with equal weights.
   */
  private static void replicateResult(Execution x, ListValue list, int target) {
    byte[] payload = DumpCommands.payload(list);
    // The last argument would otherwise double the buffer.
    x.effects().written().reserve(payload.length + x.length(target) + RESTORE_BYTES);
    x.effects()
        .command(5)
        .arg("RESTORE")
        .arg(x.bytes(), x.offset(target), x.length(target))
        .arg(0)
        .arg(payload)
        .arg("REPLACE");
  }
}
