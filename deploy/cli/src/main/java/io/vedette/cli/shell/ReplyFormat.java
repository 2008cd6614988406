package io.vedette.cli.shell;

import io.vedette.client.Reply;
import io.vedette.runtime.config.ConfigTokenizer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;

/** Formats a reply as {@code redis-cli} prints it. Strings hold one byte per char. */
final class ReplyFormat {
  private ReplyFormat() {}

  /** Returns the form for a pipe: the bare values, one per line. */
  static String raw(Reply reply) {
    return switch (reply.type()) {
      case '-' -> reply.text() + "\n";
      case '#' -> reply.text().equals("t") ? "(true)" : "(false)";
      case '*', '~', '>', '%' -> String.join("\n", elements(reply, ReplyFormat::raw, " "));
      default -> reply.text();
    };
  }

  /** Returns the form for a terminal, with types, quotes and numbered elements. */
  static String formatted(Reply reply) {
    return switch (reply.type()) {
      case '-' -> "(error) " + reply.text();
      case ':' -> "(integer) " + reply.text();
      case ',' -> "(double) " + reply.text();
      case '(' -> "(big number) " + reply.text();
      case '_' -> "(nil)";
      case '$' -> ConfigTokenizer.quote(reply.text());
      case '*', '>' -> numbered(reply, ") ", "(empty array)");
      case '~' -> numbered(reply, "~ ", "(empty set)");
      case '%' -> numbered(reply, "# ", "(empty hash)");
      default -> raw(reply);
    };
  }

  /** Formats each element of an aggregate. The separator joins a map's key and value. */
  private static List<String> elements(
      Reply aggregate, Function<Reply, String> format, String separator) {
    List<String> elements = new ArrayList<>();
    for (Iterator<Reply> items = aggregate.items().iterator(); items.hasNext(); ) {
      String first = format.apply(items.next());
      elements.add(
          aggregate.type() == '%' ? first + separator + format.apply(items.next()) : first);
    }
    return elements;
  }

  private static String numbered(Reply aggregate, String marker, String empty) {
    List<String> elements = elements(aggregate, ReplyFormat::formatted, " => ");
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
