package io.vedette.auth.file;

import io.vedette.auth.acl.Users;
import io.vedette.runtime.file.SharedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** A file of ACL users, with one line per user. */
public record AclFile(Path path) {
  /**
   * Replaces all users with those in the file, or changes nothing.
   *
   * @throws IOException with a message for the operator
   */
  public void loadInto(Users users) throws IOException {
    List<String> errors;
    try {
      errors = users.replace(Files.readAllLines(path, StandardCharsets.ISO_8859_1));
    } catch (NoSuchFileException e) {
      throw new IOException("the aclfile " + path + " does not exist", e);
    }
    if (!errors.isEmpty()) {
      throw new IOException(path + ":" + String.join(". " + path + ":", errors));
    }
  }

  public void save(Users users) throws IOException {
    String text = String.join("\n", users.lines()) + "\n";
    SharedFile.write(path, text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
