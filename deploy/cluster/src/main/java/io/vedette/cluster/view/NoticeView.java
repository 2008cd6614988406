package io.vedette.cluster.view;

import io.vedette.client.Reply;
import io.vedette.protocol.health.CertificateRenewal;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Warnings from the running processes. They do not affect readiness.
 *
 * @param certificateDays days until the TLS certificate or its CA expires, by process name
 */
public record NoticeView(List<Problem> configuration, SortedMap<String, Long> certificateDays) {

  static NoticeView of(List<SentinelReport> reports) {
    Set<Problem> warnings = new TreeSet<>(Comparator.comparing(Problem::cause));
    SortedMap<String, Long> days = new TreeMap<>();
    reports.stream()
        .flatMap(report -> report.processes().stream())
        .map(Reply::fields)
        .filter(process ->
            process.containsKey("warnings") && process.get("alive").equals(new Reply.Number(1)))
        .forEach(process -> {
          String name = process.get("name").text();
          process
              .get("warnings")
              .items()
              .forEach(
                  it -> warnings.add(ProblemCode.CONFIGURATION.of(name, name + " " + it.text())));
          if (process.get("certificate-days") instanceof Reply.Number(long left)) {
            days.merge(name, left, Math::min);
          }
        });
    return new NoticeView(List.copyOf(warnings), days);
  }

  /** Returns the problems as sentences, with one for all certificates. */
  List<String> warnings() {
    Set<String> warnings = new TreeSet<>(Problem.sentences(configuration));
    List<String> expiring =
        certificateDays.keySet().stream()
            .filter(name -> certificateDays.get(name) < CertificateRenewal.WARNING_DAYS)
            .toList();
    if (!expiring.isEmpty()) {
      warnings.add(
          "renew the TLS certificates of "
              + String.join(", ", expiring)
              + ": they, or their CA, have less than "
              + CertificateRenewal.WARNING_DAYS
              + " days left");
    }
    return List.copyOf(warnings);
  }

  /** Describes the first expiry; empty if no process uses TLS. */
  public Optional<String> firstExpiry() {
    return certificateDays.entrySet().stream()
        .min(Map.Entry.comparingByValue())
        .map(first ->
            first.getValue() < 0
                ? "the certificate or CA of " + first.getKey() + " has expired"
                : first.getValue() + " days until the first certificate or CA expires");
  }
}
