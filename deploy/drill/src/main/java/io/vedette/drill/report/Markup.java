package io.vedette.drill.report;

import java.util.Locale;

/** Escapes arbitrary text for HTML. */
final class Markup {
  private Markup() {}

  static String text(Object value) {
    return String.valueOf(value)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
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
