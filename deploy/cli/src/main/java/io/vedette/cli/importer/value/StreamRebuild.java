package io.vedette.cli.importer.value;

import io.vedette.protocol.rdb.stream.StreamVisitor.Id;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Emits the commands that build a stream with its consumer groups and pending entries. The groups
 * must be added first, then the entries in ascending order, and {@link #finish} comes last.
 *
 * <p>XCLAIM cannot create a pending entry for an ID that is not in the stream. A placeholder entry
 * stands in for each such ID until the groups are complete.
 */
final class StreamRebuild {
  private static final Comparator<Id> ID_ORDER =
      Comparator.comparing(Id::ms, Long::compareUnsigned)
          .thenComparing(Id::seq, Long::compareUnsigned);

  private record Delivery(long timeMs, long count) {}

  /** A consumer group. */
  static final class Group {
    private final String name;
    private final Id lastDelivered;
    private final long entriesRead;
    private final Set<String> consumers = new TreeSet<>();
    private final Map<Id, Delivery> pending = new TreeMap<>(ID_ORDER);
    private final Map<Id, String> owners = new HashMap<>();

    private Group(String name, Id lastDelivered, long entriesRead) {
      this.name = name;
      this.lastDelivered = lastDelivered;
      this.entriesRead = entriesRead;
    }

    void addConsumer(String consumer) {
      consumers.add(consumer);
    }

    void addPending(Id id, long timeMs, long deliveries) {
      pending.put(id, new Delivery(timeMs, deliveries));
    }

    /** Sets the owner of a pending entry. An entry without one was released by XNACK. */
    void assign(Id id, String consumer) {
      owners.put(id, consumer);
    }
  }

  private final ValueCommands out;
  private final String key;
  private final List<Group> groups = new ArrayList<>();
  private final List<Id> placeholders = new ArrayList<>();

  /** The pending IDs above the last entry; null before the first entry. */
  private NavigableSet<Id> unseenPending;

  private Id firstEntry;

  StreamRebuild(ValueCommands out) {
    this.out = out;
    this.key = out.key();
  }

  /**
   * @param entriesRead negative if unknown
   */
  Group addGroup(String name, Id lastDelivered, long entriesRead) {
    groups.add(new Group(name, lastDelivered, entriesRead));
    return groups.getLast();
  }

  void addEntry(Id id, List<String> fieldsAndValues) {
    addPlaceholdersBelow(id);
    unseenPending.remove(id);
    firstEntry = firstEntry == null ? id : firstEntry;
    List<String> command = new ArrayList<>(List.of("XADD", key, text(id)));
    command.addAll(fieldsAndValues);
    out.command(command);
  }

  /**
   * @param limit null for all remaining IDs
   */
  private void addPlaceholdersBelow(Id limit) {
    if (unseenPending == null) {
      unseenPending = new TreeSet<>(ID_ORDER);
      groups.forEach(group -> unseenPending.addAll(group.pending.keySet()));
    }
    Set<Id> missing = limit == null ? unseenPending : unseenPending.headSet(limit);
    for (Id id : missing) {
      // MINID 0 trims nothing; it lets ValueDigest distinguish a placeholder from an entry.
      out.command("XADD", key, "MINID", "0", text(id), "", "");
      placeholders.add(id);
    }
    missing.clear();
  }

  void finish(Id last, long entriesAdded, Id maxDeleted) {
    addPlaceholdersBelow(null);
    if (firstEntry == null && placeholders.isEmpty()) {
      out.command("XADD", key, "MAXLEN", "0", "0-1", "", "");
    }
    groups.forEach(this::emit);
    // Unlike XDEL, XTRIM leaves no record of a deletion, which would affect the lag of groups.
    if (firstEntry == null) {
      out.command("XTRIM", key, "MAXLEN", "0");
    } else {
      out.command("XTRIM", key, "MINID", text(firstEntry));
      for (Id id : placeholders) {
        if (ID_ORDER.compare(id, firstEntry) > 0) {
          out.command("XDEL", key, text(id));
        }
      }
    }
    out.command(
        "XSETID",
        key,
        text(last),
        "ENTRIESADDED",
        Long.toString(entriesAdded),
        "MAXDELETEDID",
        text(maxDeleted));
    // ENTRIESREAD is limited to ENTRIESADDED, so it must come after XSETID.
    for (Group group : groups) {
      String read = Long.toString(Math.max(-1, group.entriesRead));
      out.command(
          "XGROUP", "SETID", key, group.name, text(group.lastDelivered), "ENTRIESREAD", read);
    }
  }

  /** Sets the limits of idempotent producers. Call it after {@link #finish}. */
  void configureProducers(long durationSeconds, long maxSize) {
    out.command(
        "XCFGSET",
        key,
        "IDMP-DURATION",
        Long.toString(durationSeconds),
        "IDMP-MAXSIZE",
        Long.toString(maxSize));
  }

  /** Records the message of an idempotent producer. Call it after {@link #configureProducers}. */
  void addMessage(String producer, String name, Id entry) {
    out.command("XIDMPRECORD", key, producer, name, text(entry));
  }

  private void emit(Group group) {
    out.command("XGROUP", "CREATE", key, group.name, text(group.lastDelivered));
    for (String consumer : group.consumers) {
      out.command("XGROUP", "CREATECONSUMER", key, group.name, consumer);
    }
    group.pending.forEach((id, delivery) -> {
      String owner = group.owners.get(id);
      String time = Long.toString(delivery.timeMs);
      List<String> command =
          new ArrayList<>(
              owner == null
                  ? List.of("XNACK", key, group.name, "FAIL", "IDS", "1", text(id))
                  : List.of(
                      "XCLAIM", key, group.name, owner, "0", text(id), "JUSTID", "TIME", time));
      command.addAll(List.of("RETRYCOUNT", Long.toString(delivery.count), "FORCE"));
      out.command(command);
    });
  }

  static Id parseId(String text) {
    int dash = text.indexOf('-');
    return new Id(
        Long.parseUnsignedLong(text.substring(0, dash)),
        Long.parseUnsignedLong(text.substring(dash + 1)));
  }

  private static String text(Id id) {
    return Long.toUnsignedString(id.ms()) + "-" + Long.toUnsignedString(id.seq());
  }
}
