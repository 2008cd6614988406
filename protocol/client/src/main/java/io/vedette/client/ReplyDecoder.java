package io.vedette.client;

import io.vedette.runtime.config.ConfigTokenizer;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads RESP2 and RESP3 replies from a stream. It allocates memory as bytes arrive, and never for a
 * length that the server has only announced.
 *
 * @param charset decodes bulk strings; a line always has one char per byte
 * @param marksStatus whether a simple string is a {@link Reply.Typed}, and so differs from a bulk
 *     string
 */
public record ReplyDecoder(InputStream in, Charset charset, boolean marksStatus) {
  /** The deepest nesting of a reply from a stream. Only a script nests deeply. */
  public static final int MAX_DEPTH = 1024;

  /** The deepest nesting that a server accepts from another, on its small thread stacks. */
  private static final int MAX_PARSED_DEPTH = 8;

  private static final int MAX_LINE_BYTES = 16 << 20;

  private static final int MAX_PRESIZED_ITEMS = 1024;
  private static final int MAX_QUOTED_CHARS = 100;
  private static final int VERBATIM_PREFIX_LENGTH = "txt:".length();

  /**
   * Parses a complete reply, with one char per byte.
   *
   * @throws IllegalArgumentException if the reply is malformed
   */
  public static Reply parse(byte[] bytes, int from, int to) {
    InputStream in = new ByteArrayInputStream(bytes, from, to - from);
    try {
      return new ReplyDecoder(in, StandardCharsets.ISO_8859_1, false).read(MAX_PARSED_DEPTH);
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Waits for the next reply. */
  public Reply read() throws IOException {
    return read(MAX_DEPTH);
  }

  private Reply read(int levelsLeft) throws IOException {
    String line = readLine(in);
    char type = line.charAt(0);
    return switch (type) {
      case '+' -> marksStatus ? typedLine(line) : new Reply.Text(line.substring(1));
      case ',', '#', '(' -> typedLine(line);
      case '-' -> new Reply.Failure(line.substring(1));
      case ':' -> new Reply.Number(number(line));
      case '_' -> new Reply.Nil();
      case '$', '!', '=' -> readBulk(line);
      case '*', '~', '>', '%' -> readAggregate(line, levelsLeft);
      case '|' -> {
        // Attributes precede the actual reply, and are dropped.
        readAggregate(line, levelsLeft);
        yield read(levelsLeft - 1);
      }
      default -> throw malformed("reply", line);
    };
  }

  private static Reply typedLine(String line) {
    return new Reply.Typed(line.charAt(0), new Reply.Text(line.substring(1)));
  }

  private Reply readBulk(String header) throws IOException {
    int length = length(header);
    if (length < 0) {
      return new Reply.Nil();
    }
    char type = header.charAt(0);
    if (type == '=' && length < VERBATIM_PREFIX_LENGTH) {
      throw malformed("length", header);
    }
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length || in.read() < 0 || in.read() < 0) {
      throw closed();
    }
    int from = type == '=' ? VERBATIM_PREFIX_LENGTH : 0;
    String text = new String(bytes, from, length - from, charset);
    return switch (type) {
      case '$' -> new Reply.Text(text);
      case '!' -> new Reply.Failure(text);
      default -> new Reply.Typed(type, new Reply.Text(text));
    };
  }

  private Reply readAggregate(String header, int levelsLeft) throws IOException {
    char type = header.charAt(0);
    long count = length(header) * (type == '%' || type == '|' ? 2L : 1L);
    if (levelsLeft == 0) {
      throw new IOException("the reply is nested too deeply");
    }
    if (count < 0) {
      return new Reply.Nil();
    }
    List<Reply> items = new ArrayList<>((int) Math.min(count, MAX_PRESIZED_ITEMS));
    while (items.size() < count) {
      items.add(read(levelsLeft - 1));
    }
    return type == '*' ? new Reply.Many(items) : new Reply.Typed(type, new Reply.Many(items));
  }

  /** Returns the length in a header; -1 for a null. */
  private static int length(String header) throws IOException {
    long length = number(header);
    if (length < -1 || length > Integer.MAX_VALUE) {
      throw malformed("length", header);
    }
    return (int) length;
  }

  private static long number(String line) throws IOException {
    try {
      return Long.parseLong(line, 1, line.length(), 10);
    } catch (NumberFormatException _) {
      throw malformed("number", line);
    }
  }

  /** Reads one line of a reply, without its CRLF. The line is never empty. */
  public static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\r'; next = in.read()) {
      if (next < 0) {
        throw closed();
      }
      if (line.length() == MAX_LINE_BYTES) {
        throw new IOException("a line of the reply is longer than " + MAX_LINE_BYTES + " bytes");
      }
      line.append((char) next);
    }
    if (in.read() != '\n' || line.isEmpty()) {
      throw new IOException("malformed reply line");
    }
    return line.toString();
  }

  private static IOException malformed(String what, String line) {
    String start = line.substring(0, Math.min(line.length(), MAX_QUOTED_CHARS));
    return new IOException("not a RESP " + what + ": " + ConfigTokenizer.quote(start));
  }

  static EOFException closed() {
    return new EOFException("connection closed by server");
  }
}
