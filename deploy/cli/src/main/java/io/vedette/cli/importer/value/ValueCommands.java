package io.vedette.cli.importer.value;

import java.util.List;
import java.util.function.Consumer;

/**
 * Describes a value as the commands that build it, one per element. Equal values give the same
 * commands, whatever their encoding; only the elements of unordered types may differ in order.
 * Strings hold one byte per char.
 */
public record ValueCommands(String key, Consumer<List<String>> out) {

  void command(List<String> command) {
    out.accept(command);
  }

  void command(String... command) {
    out.accept(List.of(command));
  }

  void string(String value) {
    command("SET", key, value);
  }

  void listElement(String element) {
    command("RPUSH", key, element);
  }

  void setMember(String member) {
    command("SADD", key, member);
  }

  void sortedSetMember(String member, double score) {
    command("ZADD", key, Double.toString(score).replace("Infinity", "inf"), member);
  }

  /**
   * @param expireAtMs negative if the field does not expire
   */
  void hashField(String field, String value, long expireAtMs) {
    command("HSET", key, field, value);
    if (expireAtMs >= 0) {
      command("HPEXPIREAT", key, Long.toString(expireAtMs), "FIELDS", "1", field);
    }
  }
}
