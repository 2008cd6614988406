package io.vedette.cli.shell;

import io.vedette.client.RespClient;
import io.vedette.runtime.config.ConfigTokenizer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A RESP2 or RESP3 reply with its exact type, which decides how {@code redis-cli} prints it.
 *
 * @param type its first byte, or {@code _} for any null
 * @param text the value of a scalar, with one byte per char
 * @param items the elements of an aggregate; the keys and values of a map alternate
 */
record ShellReply(char type, String text, List<ShellReply> items) {
  private static final int VERBATIM_PREFIX_LENGTH = "txt:".length();

  static ShellReply read(RespClient client) throws IOException {
    String line = client.readLine();
    char type = line.charAt(0);
    String rest = line.substring(1);
    if (line.equals("$-1") || line.equals("*-1")) {
      return scalar('_', "");
    }
    return switch (type) {
      case '+', '-', ':', ',', '#', '(', '_' -> scalar(type, rest);
      case '$', '!' -> scalar(type, client.readBulk(length(rest)).text());
      case '=' ->
          scalar(type, client.readBulk(length(rest)).text().substring(VERBATIM_PREFIX_LENGTH));
      case '*', '~', '>' -> readAggregate(client, type, length(rest));
      case '%' -> readAggregate(client, type, 2L * length(rest));
      case '|' -> {
        // Attributes precede the actual reply, and are not shown.
        readAggregate(client, type, 2L * length(rest));
        yield read(client);
      }
      default -> throw new IOException("not a RESP reply: " + ConfigTokenizer.quote(line));
    };
  }

  private static int length(String digits) throws IOException {
    try {
      return Integer.parseInt(digits);
    } catch (NumberFormatException e) {
      throw new IOException("not a RESP length: " + ConfigTokenizer.quote(digits), e);
    }
  }

  private static ShellReply scalar(char type, String text) {
    return new ShellReply(type, text, List.of());
  }

  private static ShellReply readAggregate(RespClient client, char type, long count)
      throws IOException {
    List<ShellReply> items = new ArrayList<>();
    while (items.size() < count) {
      items.add(read(client));
    }
    return new ShellReply(type, "", items);
  }

  boolean isError() {
    return type == '-' || type == '!';
  }

  /** Returns whether this is a push message that does not answer the command. */
  boolean isUnrelatedTo(String command) {
    return type == '>' && (items.isEmpty() || !items.getFirst().text.equals(command));
  }

  /** Returns the form for a pipe: the bare values, one per line. */
  String raw() {
    return switch (type) {
      case '-', '!' -> text + "\n";
      case '#' -> text.equals("t") ? "(true)" : "(false)";
      case '*', '~', '>' -> items.stream().map(ShellReply::raw).collect(Collectors.joining("\n"));
      case '%' -> String.join("\n", pairs(ShellReply::raw, " "));
      default -> text;
    };
  }

  /** Returns the form for a terminal, with types, quotes and numbered elements. */
  String formatted() {
    return switch (type) {
      case '-', '!' -> "(error) " + text;
      case ':' -> "(integer) " + text;
      case ',' -> "(double) " + text;
      case '(' -> "(big number) " + text;
      case '_' -> "(nil)";
      case '$' -> ConfigTokenizer.quote(text);
      case '*', '>' ->
          numbered(items.stream().map(ShellReply::formatted).toList(), ") ", "(empty array)");
      case '~' -> numbered(items.stream().map(ShellReply::formatted).toList(), "~ ", "(empty set)");
      case '%' -> numbered(pairs(ShellReply::formatted, " => "), "# ", "(empty hash)");
      default -> raw();
    };
  }

  private List<String> pairs(Function<ShellReply, String> format, String separator) {
    return IntStream.range(0, items.size() / 2)
        .mapToObj(
            i -> format.apply(items.get(2 * i)) + separator + format.apply(items.get(2 * i + 1)))
        .toList();
  }

  private static String numbered(List<String> elements, String marker, String empty) {
    String indent = " ".repeat((elements.size() + marker).length());
    StringJoiner lines = new StringJoiner("\n").setEmptyValue(empty);
    for (int i = 0; i < elements.size(); i++) {
      String label = (i + 1) + marker;
      lines.add(
          indent.substring(label.length()) + label + elements.get(i).replace("\n", "\n" + indent));
    }
    return lines.toString();
  }
}
