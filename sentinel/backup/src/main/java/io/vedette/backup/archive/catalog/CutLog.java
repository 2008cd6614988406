package io.vedette.backup.archive.catalog;

import io.vedette.protocol.slot.KeyPlacement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * Encodes a sequence of cuts as text. The shards are written only when they change.
 *
 * <pre>
 * vedette-cuts 1
 * placement RULES                                             for the next list of shards
 * shard NAME HISTORY SLOTS HIDES-OTHER-SLOTS STREAM-START [RESTORING]  for the following cuts
 * flush COMMAND SHARD HISTORY OFFSET                          before the next cut
 * gap REASON                                                  before the next cut
 * cut TIME UNTIL PREVIOUS OFFSET...
 * crc32c CHECKSUM
 * </pre>
 *
 * <p>Without rules, there is no {@code placement} line. Release 0.7, which would look for keys in
 * the wrong slots, rejects a log that has one.
 */
public final class CutLog {
  private static final String HEADER = "vedette-cuts 1\n";
  private static final String TRAILER = "crc32c ";

  private CutLog() {}

  public static byte[] encode(List<ArchivedCut> cuts) {
    StringBuilder text = new StringBuilder(HEADER);
    List<ArchivedShard> shards = List.of();
    for (ArchivedCut cut : cuts) {
      if (!cut.shards().equals(shards)) {
        shards = cut.shards();
        if (cut.placement().hasRules()) {
          line(text, "placement", cut.placement());
        }
        for (ArchivedShard s : shards) {
          line(
              text,
              "shard",
              s.name(),
              s.history(),
              s.slots(),
              s.hidesOtherSlots(),
              s.streamStart(),
              s.isRestoring());
        }
      }
      for (ArchivedFlush flush : cut.flushes()) {
        StreamPosition at = flush.position();
        line(text, "flush", flush.command(), flush.shard(), at.history(), at.offset());
      }
      if (!cut.gap().isEmpty()) {
        line(text, "gap", cut.gap());
      }
      String offsets = cut.offsets().stream().map(String::valueOf).collect(Collectors.joining(" "));
      line(text, "cut", cut.timeMs(), cut.untilMs(), cut.previousMs(), offsets);
    }
    return withChecksum(text.toString()).getBytes(StandardCharsets.UTF_8);
  }

  private static void line(StringBuilder text, String keyword, Object... values) {
    text.append(keyword);
    for (Object value : values) {
      text.append(' ').append(value);
    }
    text.append('\n');
  }

  private static String withChecksum(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.UTF_8));
    return body + TRAILER + Long.toHexString(crc.getValue()) + "\n";
  }

  /** Returns the cuts; empty if the log is damaged or has an unknown format. */
  public static Optional<List<ArchivedCut>> decode(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    String body = text.substring(0, text.lastIndexOf("\n" + TRAILER) + 1);
    if (!body.startsWith(HEADER) || !withChecksum(body).equals(text)) {
      return Optional.empty();
    }
    List<ArchivedCut> cuts = new ArrayList<>();
    List<ArchivedShard> newShards = new ArrayList<>();
    List<ArchivedFlush> flushes = new ArrayList<>();
    String gap = "";
    KeyPlacement placement = KeyPlacement.DEFAULT;
    for (String line : body.substring(HEADER.length()).lines().toList()) {
      String[] words = line.split(" ");
      switch (words[0]) {
        case "placement" -> placement = KeyPlacement.parse(words[1]);
        case "shard" -> newShards.add(shard(words, placement));
        case "flush" -> {
          StreamPosition at = new StreamPosition(words[3], Long.parseLong(words[4]));
          flushes.add(new ArchivedFlush(words[1], words[2], at));
        }
        case "gap" -> gap = line.substring("gap ".length());
        case "cut" -> {
          cuts.add(
              cut(words, newShards.isEmpty() ? cuts.getLast().shards() : newShards, flushes, gap));
          newShards.clear();
          placement = KeyPlacement.DEFAULT;
          flushes.clear();
          gap = "";
        }
        default -> {
          return Optional.empty();
        }
      }
    }
    return Optional.of(cuts);
  }

  private static ArchivedShard shard(String[] words, KeyPlacement placement) {
    return new ArchivedShard(
        words[1],
        words[2],
        words[3],
        Boolean.parseBoolean(words[4]),
        Long.parseLong(words[5]),
        words.length > 6 && Boolean.parseBoolean(words[6]),
        placement);
  }

  private static ArchivedCut cut(
      String[] words, List<ArchivedShard> shards, List<ArchivedFlush> flushes, String gap) {
    List<Long> numbers = Arrays.stream(words).skip(1).map(Long::valueOf).toList();
    List<Long> offsets = numbers.subList(3, numbers.size());
    return new ArchivedCut(
        numbers.get(0), numbers.get(1), numbers.get(2), shards, offsets, flushes, gap);
  }
}
