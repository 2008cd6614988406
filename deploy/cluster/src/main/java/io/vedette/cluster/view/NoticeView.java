package io.vedette.cluster.view;

import io.vedette.client.Reply;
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
public record NoticeView(List<String> warnings, SortedMap<String, Long> certificateDays) {
  /** The Prometheus alert rule for certificate expiry uses the same threshold. */
  private static final int WARNING_DAYS = 30;

  static NoticeView of(List<SentinelReport> reports) {
    Set<String> warnings = new TreeSet<>();
    SortedMap<String, Long> days = new TreeMap<>();
    reports.stream()
        .flatMap(report -> report.processes().stream())
        .map(Reply::fields)
        .filter(
            process ->
                process.containsKey("warnings") && process.get("alive").equals(new Reply.Number(1)))
        .forEach(
            process -> {
              String name = process.get("name").text();
              process.get("warnings").items().forEach(it -> warnings.add(name + " " + it.text()));
              if (process.get("certificate-days") instanceof Reply.Number(long left)) {
                days.merge(name, left, Math::min);
              }
            });
    List<String> expiring =
        days.keySet().stream().filter(name -> days.get(name) < WARNING_DAYS).toList();
    if (!expiring.isEmpty()) {
      warnings.add(
          "renew the TLS certificates of "
              + String.join(", ", expiring)
              + ": they, or their CA, have less than "
              + WARNING_DAYS
              + " days left");
    }
    return new NoticeView(List.copyOf(warnings), days);
  }

  /** Describes the first expiry; empty if no process uses TLS. */
  public Optional<String> firstExpiry() {
    return certificateDays.entrySet().stream()
        .min(Map.Entry.comparingByValue())
        .map(
            first ->
                first.getValue() < 0
                    ? "the certificate or CA of " + first.getKey() + " has expired"
                    : first.getValue() + " days until the first certificate or CA expires");
  }
}
