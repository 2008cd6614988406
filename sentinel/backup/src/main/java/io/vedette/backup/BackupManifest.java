package io.vedette.backup;

import io.vedette.protocol.slot.KeyPlacement;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The {@code backup.manifest} file. It has a line with the format version, lines of names and
 * values, and a final line with the SHA-256 of everything before it.
 *
 * @param cutTime the instant that all files show; empty if they were taken one after another
 * @param files the RDB files
 * @param attachments the SHA-256 of each other file, by name
 * @param partial whether a restore into the database was unfinished at the cut; empty if the writer
 *     did not record that
 * @param placement maps the keys to the slots of the files
 */
public record BackupManifest(
    Optional<Instant> cutTime,
    List<BackupFile> files,
    Map<String, String> attachments,
    Optional<Boolean> partial,
    KeyPlacement placement) {
  /** The manifest's file name in the backup directory. */
  public static final String NAME = "backup.manifest";

  private static final String HEADER = "vedette-backup 2\n";

  /** Format 3 adds the {@code placement} line. Release 0.7 cannot read it. */
  private static final String HEADER_WITH_RULES = "vedette-backup 3\n";

  /** Format 1 has only {@code file} lines, without {@code importing}. */
  private static final List<String> HEADERS =
      List.of("vedette-backup 1\n", HEADER, HEADER_WITH_RULES);

  private static final String PARTIAL = " partial ";
  private static final String TRAILER = "sha256-of-the-above ";

  public BackupManifest {
    files = List.copyOf(files);
    attachments = Map.copyOf(attachments);
  }

  /**
   * Creates the manifest of a backup that has no placement rules and is not known to be partial.
   */
  public BackupManifest(
      Optional<Instant> cutTime, List<BackupFile> files, Map<String, String> attachments) {
    this(cutTime, files, attachments, Optional.empty(), KeyPlacement.DEFAULT);
  }

  public boolean isPartial() {
    return partial.orElse(false);
  }

  public byte[] toBytes() {
    StringBuilder text =
        new StringBuilder(
            placement.hasRules() ? HEADER_WITH_RULES + "placement " + placement + "\n" : HEADER);
    // Earlier releases reject an unknown line, but ignore an unknown name within a line.
    String flag = partial.map(isPartial -> PARTIAL + (isPartial ? "yes" : "no")).orElse("");
    cutTime.ifPresent(time -> text.append("cut " + time + flag + "\n"));
    for (BackupFile file : files) {
      text.append("file ").append(file.name());
      text.append(" shard ").append(file.shard());
      text.append(" slots ").append(file.slots());
      text.append(" bytes ").append(file.bytes());
      text.append(" sha256 ").append(file.sha256());
      text.append(" replication-id ").append(file.replicationId());
      text.append(" offset ").append(file.streamOffset());
      text.append(file.isImporting() ? " importing yes\n" : "\n");
    }
    new TreeMap<>(attachments)
        .forEach((name, sum) -> text.append("attachment " + name + " sha256 " + sum + "\n"));
    byte[] body = text.toString().getBytes(StandardCharsets.UTF_8);
    text.append(TRAILER).append(Sha256.of(body)).append('\n');
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  public static BackupManifest parse(byte[] bytes) throws BackupException {
    String text = new String(bytes, StandardCharsets.UTF_8);
    int last = text.lastIndexOf("\n" + TRAILER) + 1;
    if (HEADERS.stream().noneMatch(text::startsWith)) {
      throw new BackupException(
          "the manifest is not a backup manifest in a format that this release supports");
    }
    String body = text.substring(0, last);
    String sum = Sha256.of(body.getBytes(StandardCharsets.UTF_8));
    if (last == 0 || !text.equals(body + TRAILER + sum + "\n")) {
      throw new BackupException("the manifest is damaged: its SHA-256 checksum does not match");
    }
    Instant cutTime = null;
    KeyPlacement placement = KeyPlacement.DEFAULT;
    Optional<Boolean> partial = Optional.empty();
    List<BackupFile> files = new ArrayList<>();
    Map<String, String> attachments = new HashMap<>();
    for (String line : body.lines().skip(1).toList()) {
      String[] words = line.split(" ");
      try {
        switch (words[0]) {
          case "cut" -> {
            cutTime = Instant.parse(value(words, "cut"));
            if (line.contains(PARTIAL)) {
              partial = Optional.of(line.contains(PARTIAL + "yes"));
            }
          }
          case "placement" -> placement = KeyPlacement.parse(value(words, "placement"));
          case "attachment" ->
              attachments.put(plainName(value(words, "attachment")), value(words, "sha256"));
          default -> files.add(file(words));
        }
      } catch (IllegalArgumentException | DateTimeParseException _) {
        throw new BackupException("invalid line in the manifest: " + line);
      }
    }
    return new BackupManifest(Optional.ofNullable(cutTime), files, attachments, partial, placement);
  }

  private static BackupFile file(String[] words) throws BackupException {
    return new BackupFile(
        plainName(value(words, "file")),
        value(words, "shard"),
        value(words, "slots"),
        Long.parseLong(value(words, "bytes")),
        value(words, "sha256"),
        value(words, "replication-id"),
        Long.parseLong(value(words, "offset")),
        words[words.length - 2].equals("importing"));
  }

  private static String value(String[] words, String name) {
    for (int i = 0; i + 1 < words.length; i += 2) {
      if (words[i].equals(name)) {
        return words[i + 1];
      }
    }
    throw new IllegalArgumentException(name);
  }

  private static String plainName(String name) throws BackupException {
    if (name.contains("/") || name.startsWith(".")) {
      throw new BackupException(
          "the manifest refers to a file outside the backup directory: " + name);
    }
    return name;
  }
}
