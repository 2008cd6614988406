package io.vedette.backup;

import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The file that lists the IDs of the sentinels that may write to a destination. They identify a
 * cluster, because they are random and durable, whereas most databases have the default name.
 */
public record OwnerFile(BackupStorage destination) {

  /** Whether the file exists and names one of these sentinels. */
  public boolean hasAny(Set<String> sentinelIds) throws IOException {
    return !Collections.disjoint(read(), sentinelIds);
  }

  public void add(Set<String> sentinelIds) throws IOException {
    Set<String> owners = new TreeSet<>(read());
    if (owners.addAll(sentinelIds)) {
      String text = String.join("\n", owners) + "\n";
      destination.write(BackupInventory.OWNER, text.getBytes(StandardCharsets.UTF_8));
    }
  }

  private List<String> read() throws IOException {
    try {
      byte[] bytes = destination.read(BackupInventory.OWNER);
      return new String(bytes, StandardCharsets.UTF_8).lines().toList();
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }
}
