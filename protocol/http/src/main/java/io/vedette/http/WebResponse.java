package io.vedette.http;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * An HTTP response.
 *
 * @param type the content type, including the charset
 * @param headers headers in addition to those that every response has
 */
public record WebResponse(int status, String type, byte[] body, Map<String, String> headers) {
  private static final String TEXT = "text/plain; charset=utf-8";

  /** Creates a response without additional headers. */
  public WebResponse(int status, String type, byte[] body) {
    this(status, type, body, Map.of());
  }

  /** Returns a plain text response of one line. */
  public static WebResponse text(int status, String line) {
    return new WebResponse(status, TEXT, (line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a 401 response that makes the browser prompt for credentials. */
  public static WebResponse unauthorized(String line) {
    return text(401, line).with("WWW-Authenticate", "Basic realm=\"vedette\", charset=\"UTF-8\"");
  }

  /** Returns a copy with this header as its only additional header. */
  public WebResponse with(String name, String value) {
    return new WebResponse(status, type, body, Map.of(name, value));
  }
}
