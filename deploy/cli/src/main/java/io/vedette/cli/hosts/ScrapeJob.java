package io.vedette.cli.hosts;

import io.vedette.client.Address;
import java.util.ArrayList;
import java.util.List;

/** Generates the Prometheus configuration that scrapes all processes of a {@link HostPlan}. */
final class ScrapeJob {
  private ScrapeJob() {}

  static List<String> lines(HostPlan plan) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "# Keep alerts.yml from share/monitoring and the files named below beside this file.");
    lines.add("rule_files: [alerts.yml]");
    lines.add("scrape_configs:");
    lines.add("  - job_name: vedette");
    lines.add("    scrape_interval: 5s");
    lines.add("    # Create the user with: vedette cli ACL SETUSER prometheus on '>PASSWORD'");
    lines.add("    basic_auth: {username: prometheus, password_file: vedette.password}");
    if (plan.tls()) {
      lines.add("    scheme: https");
      lines.add("    tls_config: {ca_file: ca.crt}");
    }
    lines.add("    static_configs:");
    lines.add("      - targets:");
    for (String host : plan.hosts()) {
      int processes = plan.hasSentinel(host) ? 3 : 2;
      for (int i = 0; i < processes; i++) {
        lines.add("          - '" + new Address(host, HostPlan.HTTP_PORT + i) + "'");
      }
    }
    return lines;
  }
}
