package io.vedette.transport.tls;

import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Reads the user names in a client certificate, for {@code tls-auth-clients-user}. */
final class CertificateUsers {
  /** The field of the certificate that names the user. */
  enum Field {
    OFF,
    CN,
    URI
  }

  /** The type of a URI among the subject alternative names (RFC 5280). */
  private static final Integer URI_TYPE = 6;

  private CertificateUsers() {}

  /** Returns the names, with one char per byte; none if the field is absent or malformed. */
  static List<String> of(X509Certificate certificate, Field field) {
    try {
      return switch (field) {
        case OFF -> List.of();
        case CN -> commonName(certificate);
        case URI -> uris(certificate);
      };
    } catch (NamingException | CertificateParsingException _) {
      return List.of();
    }
  }

  /** Returns the first common name, as Redis does. */
  private static List<String> commonName(X509Certificate certificate) throws NamingException {
    for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
      Attribute attribute = part.toAttributes().get("CN");
      if (attribute != null && attribute.get() instanceof String name) {
        return List.of(
            new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
      }
    }
    return List.of();
  }

  private static List<String> uris(X509Certificate certificate) throws CertificateParsingException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names == null
        ? List.of()
        : names.stream()
            .filter(name -> URI_TYPE.equals(name.getFirst()))
            .map(name -> (String) name.get(1))
            .toList();
  }
}
