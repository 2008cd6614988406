package io.vedette.auth.file;

import io.vedette.auth.acl.Users;
import io.vedette.runtime.file.SharedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A file of ACL users, with one line per user. */
public record AclFile(Path path) {
  private static final Pattern DEFAULT_USER = Pattern.compile("^\\s*user\\s+default(\\s|$)");

  /**
   * Replaces all users with those in the file, or changes nothing.
   *
   * @throws IOException with a message for the operator
   */
  public void loadInto(Users users) throws IOException {
    loadInto(users, "");
  }

  /** Loads the users, and gives {@code default} this password unless the file defines that user. */
  public void loadInto(Users users, String defaultPassword) throws IOException {
    List<String> lines;
    try {
      lines = Files.readAllLines(path, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException e) {
      throw new IOException(path + ": no such file or directory", e);
    }
    List<String> errors = users.replace(lines);
    if (!errors.isEmpty()) {
      throw new IOException(path + ":" + String.join(". " + path + ":", errors));
    }
    if (!defaultPassword.isEmpty() && lines.stream().noneMatch(DEFAULT_USER.asPredicate())) {
      users.setDefaultPassword(defaultPassword);
    }
  }

  public void save(Users users) throws IOException {
    String text = String.join("\n", users.lines()) + "\n";
    SharedFile.write(path, text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
