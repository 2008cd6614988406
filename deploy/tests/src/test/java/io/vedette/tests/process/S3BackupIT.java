package io.vedette.tests.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.S3Storage;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the S3 storage and scheduled backups against a real S3 server. */
class S3BackupIT extends BackupStorageContract {
  private static SeaweedServer server;

  @BeforeAll
  static void start() throws IOException {
    server = new SeaweedServer();
    server.awaitReady();
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  @Override
  BackupStorage storage(String name) {
    return server.storage(name);
  }

  @Test
  void aWrongSecretIsReportedWithoutTheSecret() {
    Map<String, String> environment = new HashMap<>(server.environment());
    environment.put("AWS_SECRET_ACCESS_KEY", "mistyped");
    assertThatThrownBy(() -> S3Storage.at(SeaweedServer.BUCKET + "/x", environment).list())
        .hasMessageContainingAll("HTTP 403", "check the S3 credentials")
        .hasMessageNotContaining("mistyped");
  }
}
