package io.vedette.transport.tls;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects TLS 1.2 ciphers with OpenSSL's cipher list syntax, such as {@code
 * ECDHE+AESGCM:HIGH:!SHA1}.
 */
final class CipherNames {
  private static final List<Cipher> ALL =
      Stream.of(
              "ECDHE-ECDSA-AES256-GCM-SHA384",
              "ECDHE-RSA-AES256-GCM-SHA384",
              "ECDHE-ECDSA-CHACHA20-POLY1305",
              "ECDHE-RSA-CHACHA20-POLY1305",
              "ECDHE-ECDSA-AES128-GCM-SHA256",
              "ECDHE-RSA-AES128-GCM-SHA256",
              "ECDHE-ECDSA-AES256-SHA384",
              "ECDHE-RSA-AES256-SHA384",
              "ECDHE-ECDSA-AES128-SHA256",
              "ECDHE-RSA-AES128-SHA256",
              "ECDHE-ECDSA-AES256-SHA",
              "ECDHE-RSA-AES256-SHA",
              "ECDHE-ECDSA-AES128-SHA",
              "ECDHE-RSA-AES128-SHA",
              "AES256-GCM-SHA384",
              "AES128-GCM-SHA256",
              "AES256-SHA256",
              "AES128-SHA256",
              "AES256-SHA",
              "AES128-SHA")
          .map(Cipher::new)
          .toList();

  private static final Set<String> EVERY = Set.of("ALL", "DEFAULT", "HIGH");

  /** A cipher, identified by its OpenSSL name. */
  private record Cipher(String name) {
    private boolean usesEcdhe() {
      return name.startsWith("ECDHE-");
    }

    private boolean usesEcdsa() {
      return name.contains("-ECDSA-");
    }

    private boolean isAuthenticating() {
      return name.contains("-GCM-") || name.endsWith("-POLY1305");
    }

    /** Whether a cipher list keyword matches this cipher. */
    boolean is(String word) {
      return EVERY.contains(word)
          || word.equals(name)
          || word.equals(java())
          || switch (word) {
            case "ECDHE", "EECDH", "kECDHE", "kEECDH" -> usesEcdhe();
            case "RSA", "kRSA" -> !usesEcdhe();
            case "ECDSA", "aECDSA" -> usesEcdsa();
            case "aRSA" -> !usesEcdsa();
            case "AES" -> name.contains("AES");
            case "AES128", "AES256", "CHACHA20" -> name.contains(word);
            case "AESGCM" -> name.contains("-GCM-");
            case "SHA1", "SHA" -> name.endsWith("-SHA");
            case "SHA256", "SHA384" -> name.endsWith("-" + word) && !isAuthenticating();
            case "TLSv1.2" -> !name.endsWith("-SHA");
            case "TLSv1", "TLSv1.0", "SSLv3" -> name.endsWith("-SHA");
            default -> false;
          };
    }

    int keyBits() {
      return name.contains("AES128") ? 128 : 256;
    }

    String java() {
      String java =
          name.replace("POLY1305", "POLY1305-SHA256")
              .replaceFirst("AES(\\d+)-SHA", "AES$1-CBC-SHA")
              .replaceFirst("AES(\\d+)", "AES-$1")
              .replaceFirst("(?=AES|CHACHA)", usesEcdhe() ? "WITH-" : "RSA-WITH-");
      return "TLS_" + java.replace('-', '_');
    }
  }

  private CipherNames() {}

  /**
   * Returns the Java names of the selected ciphers, in order of preference. As in OpenSSL, unknown
   * keywords match nothing.
   */
  static List<String> choose(String text) {
    List<Cipher> chosen = new ArrayList<>();
    List<Cipher> banned = new ArrayList<>();
    for (String word : text.strip().split("[:, ;]+")) {
      if (word.equals("@STRENGTH")) {
        chosen.sort(Comparator.comparingInt(Cipher::keyBits).reversed());
      } else if (word.startsWith("!")) {
        banned.addAll(matchingCiphers(word.substring(1)));
        chosen.removeAll(banned);
      } else if (word.startsWith("-")) {
        chosen.removeAll(matchingCiphers(word.substring(1)));
      } else if (word.startsWith("+")) {
        List<Cipher> last = matchingCiphers(word.substring(1));
        last.retainAll(chosen);
        chosen.removeAll(last);
        chosen.addAll(last);
      } else {
        List<Cipher> more = matchingCiphers(word);
        more.removeAll(chosen);
        more.removeAll(banned);
        chosen.addAll(more);
      }
    }
    return chosen.stream().map(Cipher::java).toList();
  }

  private static List<Cipher> matchingCiphers(String word) {
    List<String> conditions = List.of(word.split("\\+"));
    return new ArrayList<>(
        ALL.stream().filter(cipher -> conditions.stream().allMatch(cipher::is)).toList());
  }
}
