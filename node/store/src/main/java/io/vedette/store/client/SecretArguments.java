package io.vedette.store.client;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;

/** Identifies the arguments that SLOWLOG and MONITOR redact because they may be passwords. */
public final class SecretArguments {
  /** The placeholder for a secret argument. */
  public static final String REDACTED = "(redacted)";

  private static final Set<String> SETTINGS =
      Set.of("requirepass", "masterauth", "masteruser", "primaryauth", "primaryuser");

  private SecretArguments() {}

  public static boolean isSecret(CommandSpec spec, CommandBatch batch, int command, int argument) {
    return switch (spec.name()) {
      case "auth" -> argument > 0;
      case "acl|setuser" -> argument > 1;
      case "hello" ->
          argument > 2
              && (word(batch, command, argument - 1).equals("auth")
                  || word(batch, command, argument - 2).equals("auth"));
      case "migrate" ->
          argument > 6
              && (word(batch, command, argument - 1).equals("auth")
                  || word(batch, command, argument - 1).equals("auth2")
                  || word(batch, command, argument - 2).equals("auth2"));
      case "config|set" ->
          argument > 2
              && argument % 2 == 1
              && SETTINGS.contains(word(batch, command, argument - 1));
      default -> false;
    };
  }

  private static String word(CommandBatch batch, int command, int argument) {
    int offset = batch.offset(command, argument);
    int length = batch.length(command, argument);
    return new String(batch.bytes(), offset, length, StandardCharsets.ISO_8859_1)
        .toLowerCase(Locale.ROOT);
  }
}
