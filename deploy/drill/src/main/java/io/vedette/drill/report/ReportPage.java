package io.vedette.drill.report;

import static io.vedette.drill.report.Markup.element;
import static io.vedette.drill.report.Markup.fill;
import static io.vedette.drill.report.Markup.text;

import io.vedette.http.dashboard.Dashboard;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** The HTML that the reports of all drills share: head, styles, verdict, sections and tables. */
final class ReportPage {
  private static final DateTimeFormatter WHEN =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx", Locale.ROOT);

  private ReportPage() {}

  /** Wraps the content in a page. The title and subtitle are escaped. */
  static String of(
      String title, boolean hasPassed, String subtitle, ZonedDateTime at, String contentHtml) {
    String verdict = hasPassed ? "green" : "red";
    return fill(
        """
        <!doctype html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <title>%s: %s</title>
        <style>
        %s%s</style>
        </head>
        <body>
        <header><h1>%s</h1><p id="state" class="%s">%s</p><p id="source">%s</p></header>
        <main>
        %s</main>
        </body>
        </html>
        """,
        text(title),
        verdict,
        Dashboard.style(),
        style(),
        text(title),
        hasPassed ? "well" : "bad",
        verdict,
        element("span", subtitle) + element("span", WHEN.format(at)),
        contentHtml);
  }

  /** One tile with a large number. */
  static String headline(String name, String valueHtml, String note) {
    return fill(
        "<div><dt>%s</dt><dd>%s</dd><small>%s</small></div>", text(name), valueHtml, text(note));
  }

  private static String style() {
    try (InputStream in = ReportPage.class.getResourceAsStream("report.css")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String section(String title, String html) {
    return "<section>" + element("h2", title) + html + "</section>";
  }

  /** The first row is the heading, and the first column names the rows. */
  static String table(List<List<String>> rows) {
    StringBuilder out = new StringBuilder("<table class=\"named\"><thead><tr>");
    rows.getFirst().forEach(cell -> out.append("<th scope=\"col\">" + text(cell) + "</th>"));
    out.append("</tr></thead><tbody>");
    for (List<String> row : rows.subList(1, rows.size())) {
      out.append("<tr><th scope=\"row\">" + text(row.getFirst()) + "</th>");
      row.stream().skip(1).forEach(cell -> out.append(element("td", cell)));
      out.append("</tr>");
    }
    return out.append("</tbody></table>").toString();
  }
}
