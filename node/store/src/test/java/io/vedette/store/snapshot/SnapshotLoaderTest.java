package io.vedette.store.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.store.command.CommandRunner;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.scripts.CachedScript;
import io.vedette.store.keyspace.scripts.ScriptCache;
import io.vedette.store.type.Types;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a load warns about everything that it does not keep, and about nothing else. */
class SnapshotLoaderTest {
  /** An empty stream of type 26 with the key "s", up to its XCFGSET settings. */
  private static final String STREAM = "1a 0173 00 00 0000 0000 0000 00 00";

  private static String hex(String text) {
    return HexFormat.of().formatHex(text.getBytes(ISO_8859_1));
  }

  private static String string(String text) {
    return HexFormat.of().toHexDigits((byte) text.length()) + hex(text);
  }

  /** Loads the items byte by byte, so that each is parsed repeatedly, and returns the warnings. */
  private static List<String> load(String items) throws RdbException {
    return load(items, new Keyspace(16, new Random(1), (database, key) -> {}));
  }

  private static List<String> load(String items, Keyspace keyspace) throws RdbException {
    byte[] rdb =
        HexFormat.of().parseHex(hex("REDIS0015") + items.replace(" ", "") + "ff" + "00".repeat(8));
    List<String> warnings = new ArrayList<>();
    keyspace.dropped().reportTo(warnings::add);
    RdbReader reader = new RdbReader(new SnapshotLoader(keyspace));
    for (int at = 0; at < rdb.length; at++) {
      reader.feed(rdb, at, 1);
    }
    assertThat(reader.isComplete()).isTrue();
    return warnings;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fe03 02 02610a 00 | Dropped an empty collection: key 'a\\x0a' in database 3",
        "fa 0178 0179 | Dropped an unknown auxiliary RDB field: 'x'",
        "00 0161 0162 02 0161 01 0163 | Dropped the earlier values of duplicate keys: 1 in database 0",
        "f3 01 012ca8b5 020500 00 0161 0162 00 0163 0164 | Dropped optional metadata of module 'tags': key 'a' in database 0"
      })
  void warnsAboutEachDroppedItem(String items, String warning) throws RdbException {
    assertThat(load(items)).containsExactly(warning);
  }

  @Test
  void logsNoWarningIfNoLiveDataIsDropped() throws RdbException {
    String version = "fa" + string("valkey-ver") + string("9.2.0");
    String expired = "fc 0100000000000000 00 0161 0162";
    assertThat(load(version + expired + STREAM + "4064 4064 00 00 00 fe01 00 0161 0162")).isEmpty();
  }

  @Test
  void logsTheFirstDroppedItemsOfEachKindAndCountsTheRest() throws RdbException {
    assertThat(load("02 0161 00".repeat(25) + "fa 0178 0179"))
        .hasSize(12)
        .endsWith(
            "Dropped an unknown auxiliary RDB field: 'x'", "Dropped an empty collection: 15 more");
  }

  @Test
  void namesADuplicateLibrary() throws RdbException {
    assertThat(load(("f5" + string("#!lua name=lib\n")).repeat(2)))
        .containsExactly("Dropped the earlier of two libraries with the same name: 'lib'");
  }

  @Test
  void namesTheScriptsThatExceedTheCache() throws RdbException {
    StringBuilder scripts = new StringBuilder();
    for (int i = 0; i <= ScriptCache.MAX_EVALUATED; i++) {
      scripts.append("fa").append(string("lua")).append(string("return " + i));
    }
    String sha = new CachedScript("return 0".getBytes(ISO_8859_1), false).sha();
    assertThat(load(scripts.toString()))
        .containsExactly("Dropped a script that exceeds the script cache: " + sha);
  }

  /** Template 7 has the fields a and b. The layout is that of published parsers for Redis 8.10. */
  @ParameterizedTest
  @ValueSource(strings = {"1e 0168 0e 0e000000 0300 0701 0501 817802 ff", "20 0168 07 c005 0178"})
  void loadsHashesThatReferToATemplate(String hash) throws RdbException {
    CommandRunner redis = new CommandRunner(Types::register);
    assertThat(load("f2 07 02 0161 0162 fe00" + hash, redis.keyspace())).isEmpty();
    assertThat(redis.run("HGETALL h")).isEqualTo("*4 $1 a $1 5 $1 b $1 x");
  }
}
