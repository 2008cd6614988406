package io.vedette.transport.tls;

import io.vedette.runtime.file.FileErrors;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Reads certificates and private keys from PEM files. */
final class PemFile {
  private static final Pattern PART =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----\\s([^-]*)-----END \\1-----");

  /** The algorithms to try in turn, because Java does not detect a key's algorithm. */
  private static final List<String> KEY_KINDS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

  private static final int SEQUENCE = 0x30;
  private static final int OCTETS = 0x04;
  private static final int CURVE = 0xA0;
  private static final byte[] VERSION_0 = HexFormat.of().parseHex("020100");
  private static final byte[] RSA = HexFormat.of().parseHex("300d06092a864886f70d0101010500");
  private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

  private record Part(String kind, byte[] der) {}

  private PemFile() {}

  private static String read(Path file) throws IOException {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException("cannot read " + file + ": " + FileErrors.reason(e), e);
    }
  }

  private static List<Part> parts(Path file) throws IOException {
    List<Part> parts = new ArrayList<>();
    Matcher found = PART.matcher(read(file));
    while (found.find()) {
      if (found.group(2).contains(":")) {
        throw new IOException(
            file
                + ": the key is encrypted in OpenSSL's legacy format; convert it with"
                + " 'openssl pkcs8 -topk8'");
      }
      parts.add(new Part(found.group(1), Base64.getMimeDecoder().decode(found.group(2))));
    }
    return parts;
  }

  /** All certificates of a file, in order. */
  static List<X509Certificate> certificates(Path file)
      throws IOException, GeneralSecurityException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<X509Certificate> found = new ArrayList<>();
    for (Part part : parts(file)) {
      if (part.kind.endsWith("CERTIFICATE")) {
        found.add(
            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(part.der)));
      }
    }
    if (found.isEmpty()) {
      throw new IOException(file + " contains no certificate");
    }
    return found;
  }

  /** Throws an IOException unless the file contains key exchange parameters. */
  static void checkParameters(Path file) throws IOException {
    if (parts(file).stream().noneMatch(part -> part.kind.endsWith("PARAMETERS"))) {
      throw new IOException(file + " contains no parameters");
    }
  }

  static PrivateKey key(Path file, String password) throws IOException, GeneralSecurityException {
    for (Part part : parts(file)) {
      switch (part.kind) {
        case "PRIVATE KEY" -> {
          return key(file, new PKCS8EncodedKeySpec(part.der));
        }
        case "ENCRYPTED PRIVATE KEY" -> {
          return key(file, decrypted(part.der, password));
        }
        case "RSA PRIVATE KEY" -> {
          return key(file, wrapped(RSA, part.der));
        }
        case "EC PRIVATE KEY" -> {
          return key(file, wrapped(der(SEQUENCE, EC, curve(part.der)), part.der));
        }
        default -> {} // Skip other blocks, such as parameters and certificates.
      }
    }
    throw new IOException(file + " contains no private key");
  }

  private static PrivateKey key(Path file, PKCS8EncodedKeySpec spec) throws IOException {
    for (String kind : KEY_KINDS) {
      try {
        return KeyFactory.getInstance(kind).generatePrivate(spec);
      } catch (GeneralSecurityException _) {
        // Try the next algorithm.
      }
    }
    throw new IOException(file + " contains a private key of an unsupported type");
  }

  private static PKCS8EncodedKeySpec decrypted(byte[] der, String password)
      throws IOException, GeneralSecurityException {
    EncryptedPrivateKeyInfo key = new EncryptedPrivateKeyInfo(der);
    // For PBES2, the parameters name the actual encryption algorithm.
    String algorithm =
        key.getAlgName().equals("PBES2") ? key.getAlgParameters().toString() : key.getAlgName();
    Cipher cipher = Cipher.getInstance(algorithm);
    cipher.init(
        Cipher.DECRYPT_MODE,
        SecretKeyFactory.getInstance(algorithm)
            .generateSecret(new PBEKeySpec(password.toCharArray())),
        key.getAlgParameters());
    return key.getKeySpec(cipher);
  }

  /** Wraps a key in a legacy format in PKCS #8. */
  private static PKCS8EncodedKeySpec wrapped(byte[] algorithm, byte[] key) {
    return new PKCS8EncodedKeySpec(der(SEQUENCE, VERSION_0, algorithm, der(OCTETS, key)));
  }

  /** Extracts the curve's OID, which follows the version and the private value in an EC key. */
  private static byte[] curve(byte[] key) throws IOException {
    int at = contentAt(key, 0);
    while (at < key.length) {
      int content = contentAt(key, at);
      int end = content + length(key, at);
      if ((key[at] & 0xFF) == CURVE) {
        return Arrays.copyOfRange(key, content, end);
      }
      at = end;
    }
    throw new IOException("the EC private key does not specify a named curve");
  }

  private static int contentAt(byte[] der, int at) {
    int first = der[at + 1] & 0xFF;
    return at + 2 + (first < 0x80 ? 0 : first & 0x7F);
  }

  private static int length(byte[] der, int at) {
    int length = der[at + 1] & 0xFF;
    if (length < 0x80) {
      return length;
    }
    int value = 0;
    for (int i = 0; i < (length & 0x7F); i++) {
      value = value << 8 | der[at + 2 + i] & 0xFF;
    }
    return value;
  }

  private static byte[] der(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    int length = content.size();
    if (length < 0x80) {
      out.write(length);
    } else {
      out.write(0x82);
      out.write(length >>> 8);
      out.write(length);
    }
    out.writeBytes(content.toByteArray());
    return out.toByteArray();
  }
}
