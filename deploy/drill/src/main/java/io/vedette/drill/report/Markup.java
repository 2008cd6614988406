package io.vedette.drill.report;

import java.util.Locale;

/** Escapes arbitrary text for HTML. */
final class Markup {
  private Markup() {}

  static String text(Object value) {
    StringBuilder out = new StringBuilder();
    for (char letter : String.valueOf(value).toCharArray()) {
      switch (letter) {
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '&' -> out.append("&amp;");
        case '"' -> out.append("&quot;");
        case '\'' -> out.append("&#39;");
        default -> out.append(letter);
      }
    }
    return out.toString();
  }

  /** Returns an element with escaped text content. */
  static String element(String tag, Object text) {
    return "<" + tag + ">" + text(text) + "</" + tag + ">";
  }

  /** Fills a template; its arguments are HTML already. */
  static String fill(String template, Object... arguments) {
    return String.format(Locale.ROOT, template, arguments);
  }
}
