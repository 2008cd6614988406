package io.vedette.cli.command;

import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.runtime.config.ConfigTokenizer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Scans a master for keys that direct clients have stored outside the shard's slots. */
final class MisplacedKeys {
  private static final int TIMEOUT_MS = 30_000;
  private static final int PROGRESS_KEYS = 1_000_000;
  private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d+):");

  private final ShardView shard;
  private final KeyPlacement placement;
  private final Consumer<String> progress;
  private long scanned;
  private long misplaced;

  private MisplacedKeys(ShardView shard, KeyPlacement placement, Consumer<String> progress) {
    this.shard = shard;
    this.placement = placement;
    this.progress = progress;
  }

  /**
   * Lists such keys, and throws if there are any.
   *
   * @param refusal names what does not happen in that case
   * @param mastersCheck whether the masters check their keys too, so that a scan may fail
   */
  static void requireNone(
      ClusterView view, String refusal, boolean mastersCheck, Consumer<String> progress) {
    ClusterException.require(!view.shards().isEmpty(), "no sentinel reports the shards");
    List<String> findings =
        view.shards().stream()
            .filter(shard -> !shard.slots().isEmpty())
            .flatMap(shard ->
                new MisplacedKeys(shard, view.placement(), progress)
                    .find(view.inventory().access(), mastersCheck).stream())
            .toList();
    ClusterException.require(
        findings.isEmpty(),
        refusal
            + ", because shards hold keys of other shards:\n"
            + String.join("\n", findings)
            + "\nConnect their clients to a proxy. For each listed key, run DUMP and PTTL at its"
            + " address, and RESTORE through a proxy (with a TTL of 0 if it has none). DEL it at its"
            + " address only after that succeeds. BUSYKEY means that the right shard has the key"
            + " too: decide which value to keep.");
  }

  private Optional<String> find(ClientAccess access, boolean mastersCheck) {
    String name = shard.name() + " at " + shard.master().address();
    progress.accept("checking the keys of " + name);
    try (RespClient master =
        RespClient.connect(shard.master().address(), TIMEOUT_MS, access).withBytes()) {
      Matcher databases = DATABASE.matcher(master.require("INFO", "keyspace").text());
      while (databases.find()) {
        scan(master, databases.group(1));
      }
    } catch (IOException e) {
      String failure = "cannot scan the keys of " + name + ": " + e.getMessage();
      ClusterException.require(mastersCheck, failure);
      progress.accept(failure + "; the master checks them itself");
    }
    return misplaced == 0 ? Optional.empty() : Optional.of("  " + name + " has " + misplaced);
  }

  private void scan(RespClient master, String database) throws IOException {
    SlotSet slots = SlotSet.parse(shard.slots());
    master.require("SELECT", database);
    String cursor = "0";
    do {
      List<Reply> page = master.require("SCAN", cursor, "COUNT", "1000").items();
      cursor = page.getFirst().text();
      for (Reply key : page.getLast().items()) {
        if (!slots.contains(placement.slotOf(key.text().getBytes(StandardCharsets.ISO_8859_1)))) {
          misplaced++;
          progress.accept(
              "misplaced: "
                  + shard.master().address()
                  + " db"
                  + database
                  + " "
                  + ConfigTokenizer.quote(key.text()));
        }
        if (++scanned % PROGRESS_KEYS == 0) {
          progress.accept("checked " + scanned + " keys of " + shard.name());
        }
      }
    } while (!cursor.equals("0"));
  }
}
