package io.vedette.tests.process.backup;

import io.vedette.backup.storage.BackupStorage;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class DirectoryStorageTest extends BackupStorageContract {
  @TempDir private Path directory;

  @Override
  BackupStorage storage(String name) {
    return BackupStorage.at(directory.resolve(name).toString());
  }
}
