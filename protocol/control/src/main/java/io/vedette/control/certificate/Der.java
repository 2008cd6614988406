package io.vedette.control.certificate;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Encodes the subset of ASN.1 DER that X.509 certificates need. */
public final class Der {
  private static final int LONG_FORM = 0x80;

  /** From this year onward, certificates use four-digit years. */
  private static final int LONG_YEARS = 2050;

  private Der() {}

  /** Encodes a tag, a length and the concatenated parts. */
  public static byte[] of(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (content.size() < LONG_FORM) {
      out.write(content.size());
    } else {
      byte[] length = BigInteger.valueOf(content.size()).toByteArray();
      int from = length[0] == 0 ? 1 : 0;
      out.write(LONG_FORM | length.length - from);
      out.write(length, from, length.length - from);
    }
    out.writeBytes(content.toByteArray());
    return out.toByteArray();
  }

  public static byte[] sequence(byte[]... parts) {
    return of(0x30, parts);
  }

  public static byte[] set(byte[] part) {
    return of(0x31, part);
  }

  public static byte[] number(BigInteger value) {
    return of(0x02, value.toByteArray());
  }

  public static byte[] octets(byte[] content) {
    return of(0x04, content);
  }

  public static byte[] yes() {
    return of(0x01, new byte[] {(byte) 0xFF});
  }

  /** Encodes a BIT STRING with the given number of unused bits in its last byte. */
  public static byte[] bits(int unused, byte[] content) {
    return of(0x03, new byte[] {(byte) unused}, content);
  }

  public static byte[] text(String text) {
    return of(0x0C, text.getBytes(StandardCharsets.UTF_8));
  }

  public static byte[] time(Instant time) {
    boolean isLong = time.atOffset(ZoneOffset.UTC).getYear() >= LONG_YEARS;
    String text =
        DateTimeFormatter.ofPattern(isLong ? "yyyyMMddHHmmss'Z'" : "yyMMddHHmmss'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC)
            .format(time);
    return of(isLong ? 0x18 : 0x17, text.getBytes(StandardCharsets.US_ASCII));
  }

  /** An object identifier such as {@code 2.5.4.3}. */
  public static byte[] name(String dotted) {
    String[] numbers = dotted.split("\\.");
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    content.write(40 * Integer.parseInt(numbers[0]) + Integer.parseInt(numbers[1]));
    for (int i = 2; i < numbers.length; i++) {
      int number = Integer.parseInt(numbers[i]);
      for (int shift = 28; shift > 0; shift -= 7) {
        if (number >>> shift != 0) {
          content.write(LONG_FORM | number >>> shift & 0x7F);
        }
      }
      content.write(number & 0x7F);
    }
    return of(0x06, content.toByteArray());
  }
}
