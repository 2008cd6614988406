package io.vedette.sentinel.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.backup.BackupInventory;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.schedule.BackupSettings;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.control.BackupQueries;
import io.vedette.protocol.topology.SettingOverrides;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupConfigTest {
  private final Map<String, String> published = new LinkedHashMap<>();
  private final BackupConfig config =
      new BackupConfig(
          Map.of("backup-destination", "/from/file", "backup-retention", "30d"),
          () -> published,
          published::put);

  @Test
  void databaseWideValuesOverrideTheFile() throws Exception {
    assertThat(config.set(List.of("BACKUP-DESTINATION", "", "backup-interval", "7200")))
        .isEqualTo("OK");
    assertThat(published)
        .containsExactly(Map.entry("backup-destination", ""), Map.entry("backup-interval", "2h"));
    assertThat(config.current())
        .isEqualTo(
            new BackupSettings(
                "",
                Duration.ofHours(2),
                Duration.ofDays(30),
                Duration.ofDays(1),
                false,
                Duration.ofSeconds(2)));
    assertThat(config.get(List.of("backup-*"))).containsOnlyKeys(BackupQueries.SETTINGS);
  }

  @ParameterizedTest
  @CsvSource({"7, 7, 1", "120, 120, 1", "3599, 3599, 1", "3600, 3600, 0", "7s, 7, 0", "2m, 120, 0"})
  void aShortRetentionWithoutAUnitMeansSecondsAndWarns(String value, long seconds, int warnings)
      throws Exception {
    assertThat(config.set(List.of("backup-retention", value))).isEqualTo("OK");
    assertThat(config.current().retention()).isEqualTo(Duration.ofSeconds(seconds));
    assertThat(config.warnings()).hasSize(warnings);
    assertThat(config.get(List.of("backup-retention")).get("backup-retention"))
        .matches("\\d+[smhd]");
  }

  @Test
  void aSharedDirectoryThatIsUnmountedIsNotCreatedAgain(@TempDir Path parent) throws IOException {
    Path share = parent.resolve("share");
    BackupStorage storage = config.storageAt(share.toString());
    storage.write(BackupInventory.OWNER, new byte[1]);
    config.markShared(share.toString());

    Path elsewhere = Files.move(share, parent.resolve("elsewhere"));
    BackupStorage sites = storage.directory("sites");
    assertThatThrownBy(sites::list).hasMessageContaining("is unavailable");
    assertThatThrownBy(() -> sites.write("file", new byte[1])).hasMessageContaining("mount");
    assertThat(share).doesNotExist();

    Files.move(elsewhere, share);
    sites.write("file", new byte[1]);
    assertThat(sites.list()).containsExactly("file");
  }

  @ParameterizedTest
  @CsvSource({
    "backup-destination, relative/path, absolute directory",
    "backup-destination, s3://key:secret@bucket, AWS_*",
    "backup-interval, 0, positive duration",
    "backup-retention, 1w, positive duration",
    "backup-archive-interval, 2m, at most 1m",
    "backup-folder, x, Unknown option",
    "maxmemory, 1gb, cannot combine"
  })
  void anInvalidPairChangesNothing(String name, String value, String reason) {
    assertThat(config.set(List.of("backup-archive", "yes", name, value)))
        .startsWith("ERR")
        .contains(reason);
    assertThat(published).isEmpty();
  }

  @Test
  void theSettingsOfProxiesAreNotArchived() {
    ArchivedConfiguration archived =
        new ArchivedConfiguration(
            Map.of(),
            Map.of(SettingOverrides.PROXY_PREFIX + "timeout", "9", "hz", "20"),
            Map.of(SettingOverrides.PROXY_PREFIX + "maxclients", "10"));
    assertThat(archived.settings()).containsOnlyKeys("hz");
    assertThat(archived.removedSettings()).isEmpty();
  }
}
