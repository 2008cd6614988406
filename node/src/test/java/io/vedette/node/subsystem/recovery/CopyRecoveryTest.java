package io.vedette.node.subsystem.recovery;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.store.keyspace.Keyspace;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyRecoveryTest {
  private final ConfigSet config = new ConfigSet(CopyDirectives.with(ServerDirectives.all()));

  @TempDir private Path directory;

  private static byte[] dumpWithAKeyThatRanOut() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbWriter out = new RdbWriter(bytes::write, true);
    out.writeHeader();
    out.writeAux("repl-id", "a".repeat(40));
    out.writeAux("repl-offset", "100");
    out.selectDatabase(0, 1, 1);
    out.string("k".getBytes(US_ASCII), 0, 1, "1".getBytes(US_ASCII), 0, 1, 1_000);
    out.finish();
    return bytes.toByteArray();
  }

  @Test
  void aMasterReportsTheDeletionOfKeysThatExpiredWhileItWasDown() throws Exception {
    Files.write(directory.resolve("dump.rdb"), dumpWithAKeyThatRanOut());
    RecoveredState recovered =
        new DataLoader(
                CopyRecovery.files(directory, config, false).orElseThrow(), LoadObserver.NO_OP)
            .load();
    assertThat(recovered.history().isKnown()).isTrue();
    List<String> told = new ArrayList<>();
    Keyspace master = new Keyspace(16, new Random(1), (db, key) -> told.add(new String(key)));
    master.advanceTo(2_000);
    master.adopt(recovered.keyspace());
    assertThat(master.database(0).peek("k".getBytes(US_ASCII), 0, 1)).isNull();
    assertThat(told).containsExactly("k");
  }
}
