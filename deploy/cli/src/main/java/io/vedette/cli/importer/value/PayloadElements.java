package io.vedette.cli.importer.value;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbInput;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.check.RdbValueType;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.rdb.packed.Listpack;
import io.vedette.protocol.rdb.packed.PackedVisitor;
import io.vedette.protocol.rdb.stream.StreamReader;
import io.vedette.protocol.rdb.stream.StreamVisitor;
import io.vedette.protocol.rdb.stream.StreamVisitor.Id;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.type.Types;
import io.vedette.store.type.dump.DumpCommands;
import io.vedette.store.type.hash.HashValue;
import io.vedette.store.type.list.ListValue;
import io.vedette.store.type.set.SetValue;
import io.vedette.store.type.stream.StreamValue;
import io.vedette.store.type.zset.ZSetValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Decodes a DUMP payload into {@link ValueCommands}. */
final class PayloadElements {
  private static final PackedLimits LIMITS = new PackedLimits();
  private static final int ELEMENTS_PER_STEP = 1_024;

  private PayloadElements() {}

  /** Returns whether the payload's type and encoding are known. */
  static boolean isDecodable(byte[] payload) {
    try {
      decode(
          payload,
          type -> {
            RdbValueType known = RdbValueType.of(type);
            return known == null ? null : known.check();
          });
      return true;
    } catch (RdbException _) {
      return false;
    }
  }

  private static Object decode(byte[] payload, IntFunction<RdbDecoder> collections)
      throws RdbException {
    return DumpPayload.read(
        payload,
        0,
        payload.length,
        type -> type == RdbFormat.TYPE_STRING ? RdbInput::string : collections.apply(type));
  }

  static void emit(byte[] payload, ValueCommands out) throws RdbException {
    switch (decode(payload, type -> Types.decoder(type, LIMITS))) {
      case byte[] string -> out.string(Latin1.text(string));
      case ListValue list ->
          forEach(list, list::texts, element -> out.listElement(Latin1.text(element)));
      case ZSetValue set ->
          forEach(
              set,
              set::members,
              member ->
                  out.sortedSetMember(Latin1.text(member), set.score(member, 0, member.length)));
      case SetValue set ->
          set.whileTrue((bytes, offset, length) -> {
            out.setMember(Latin1.text(bytes, offset, length));
            return true;
          });
      case HashValue hash ->
          hash.forEachField((field, value, expireAtMs) ->
              out.hashField(Latin1.text(field), Latin1.text(value), expireAtMs));
      case StreamValue stream -> {
        // Re-encoding the stream fills in the counters that older formats lack.
        StreamParts parts = new StreamParts(new StreamRebuild(out));
        decode(DumpCommands.plainPayload(stream), type -> new StreamReader(type, parts));
        parts.emit();
      }
      default -> throw new RdbException("Unknown value type " + payload[0]);
    }
  }

  private interface Ranges {
    byte[][] get(int from, int until, boolean isReversed);
  }

  private static void forEach(Value value, Ranges ranges, Consumer<byte[]> action) {
    int size = (int) value.elements();
    for (int from = 0; from < size; from += ELEMENTS_PER_STEP) {
      for (byte[] element : ranges.get(from, Math.min(size, from + ELEMENTS_PER_STEP), false)) {
        action.accept(element);
      }
    }
  }

  /** Keeps the nodes of a stream packed until its groups, which follow them, have been read. */
  private static final class StreamParts implements StreamVisitor {
    private static final int DELETED = 1;
    private static final int SAME_FIELDS = 2;

    private final StreamRebuild out;
    private final Map<Id, byte[]> nodes = new LinkedHashMap<>();

    /** The commands that follow the entries. */
    private final List<Runnable> lastSteps = new ArrayList<>();

    private StreamRebuild.Group group;
    private String consumer;

    StreamParts(StreamRebuild out) {
      this.out = out;
    }

    void emit() throws RdbException {
      for (Map.Entry<Id, byte[]> node : nodes.entrySet()) {
        emitNode(node.getKey(), items(node.getValue()));
      }
      lastSteps.forEach(Runnable::run);
    }

    private void emitNode(Id base, Iterator<String> items) {
      long entries = number(items) + number(items);
      List<String> commonFields = take(items, number(items));
      items.next(); // The end of the node's header.
      for (long i = 0; i < entries; i++) {
        long flags = number(items);
        Id id = new Id(base.ms() + number(items), base.seq() + number(items));
        List<String> content = new ArrayList<>();
        if ((flags & SAME_FIELDS) != 0) {
          commonFields.forEach(field -> Collections.addAll(content, field, items.next()));
        } else {
          content.addAll(take(items, 2 * number(items)));
        }
        items.next(); // The entry's length, for reading backwards.
        if ((flags & DELETED) == 0) {
          out.addEntry(id, content);
        }
      }
    }

    private static long number(Iterator<String> items) {
      return Long.parseLong(items.next());
    }

    private static List<String> take(Iterator<String> items, long count) {
      return Stream.generate(items::next).limit(count).toList();
    }

    private static Iterator<String> items(byte[] listpack) throws RdbException {
      List<String> items = new ArrayList<>();
      Listpack.read(
          listpack,
          0,
          listpack.length,
          new PackedVisitor() {
            @Override
            public void string(byte[] bytes, int offset, int length) {
              items.add(Latin1.text(bytes, offset, length));
            }

            @Override
            public void integer(long value) {
              items.add(Long.toString(value));
            }
          });
      return items.iterator();
    }

    @Override
    public void node(Id id, Slice listpack) {
      nodes.put(id, listpack.toByteArray());
    }

    @Override
    public void ids(Id last, Id first, Id maxDeleted, long entriesAdded) {
      lastSteps.add(() -> out.finish(last, entriesAdded, maxDeleted));
    }

    @Override
    public void group(Slice name, Id lastDelivered, OptionalLong entriesRead) {
      group = out.addGroup(Latin1.text(name.toByteArray()), lastDelivered, entriesRead.orElse(-1));
    }

    @Override
    public void pending(Id id, long timeMs, long deliveries) {
      group.addPending(id, timeMs, deliveries);
    }

    @Override
    public void consumer(Slice name, long seenTimeMs, long activeTimeMs) {
      consumer = Latin1.text(name.toByteArray());
      group.addConsumer(consumer);
    }

    @Override
    public void pendingForConsumer(Id id) {
      group.assign(id, consumer);
    }

    @Override
    public void releasedEntry(Id id) {
      // The entry stays pending without a consumer.
    }

    @Override
    public void endGroup() {
      group = null;
    }

    @Override
    public void producers(long durationSeconds, long maxSize) {
      lastSteps.add(() -> out.configureProducers(durationSeconds, maxSize));
    }

    @Override
    public void message(byte[] producer, byte[] name, Id entry) {
      lastSteps.add(() -> out.addMessage(Latin1.text(producer), Latin1.text(name), entry));
    }

    @Override
    public Object end(long entries) {
      return this;
    }
  }
}
