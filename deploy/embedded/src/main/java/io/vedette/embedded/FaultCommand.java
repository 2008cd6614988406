package io.vedette.embedded;

import io.vedette.cluster.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code fault} command, which is a client of the {@link FaultPort} of {@code demo}. */
@Command(
    name = "fault",
    description = "Inject a fault into a running 'demo', to test an application.",
    footer = {
      "",
      "Actions:",
      "  crash MEMBER              Stop it as kill -9 would.",
      "  isolate MEMBER            Make it a silent host.",
      "  delay MEMBER --ms MS      Delay all that it sends.",
      "  drop-next-reply [MEMBER]  Run the next write, and disconnect with no reply.",
      "  heal [MEMBER]             End the three faults above (default: all members).",
      "  restart MEMBER            Start it again, after stopping it if it runs.",
      "  await-ready               Wait until all replicas are in sync.",
      "The output is the member's name.",
    })
public final class FaultCommand implements Callable<Integer> {
  private static final int CONNECT_TIMEOUT_MS = 10_000;

  @Parameters(index = "0", paramLabel = "ACTION", description = "One of the actions below.")
  private String action;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "MEMBER",
      description =
          "A name such as node-1, sentinel-2 or proxy-1; 'master' for the node with the master;"
              + " 'proxy' for the proxy that Sentinel clients use.")
  private String member;

  @Option(
      names = "--key",
      description = "With 'master', a key of the shard (default: the first shard).")
  private String key;

  @Option(names = "--ms", description = "The delay in milliseconds, up to 60000.")
  private String ms;

  @Option(names = "--host", description = "The host of 'demo' (default: 127.0.0.1).")
  private String host = "127.0.0.1";

  @Option(names = "--port", description = "The fault port that 'demo' prints (default: 8380).")
  private int port = FaultPort.DEFAULT_PORT;

  @Option(
      names = {"-a", "--pass", "--password"},
      paramLabel = "PASSWORD",
      description = "The value of requirepass (default: the REDISCLI_AUTH environment variable).")
  private String password = System.getenv("REDISCLI_AUTH");

  /** Created by picocli. */
  public FaultCommand() {}

  @Override
  public Integer call() {
    List<FaultAction> actions = List.of(FaultAction.values());
    FaultAction chosen =
        actions.stream()
            .filter(it -> it.toString().equals(action))
            .findAny()
            .orElseThrow(() ->
                new ClusterException("unknown action '" + action + "'; choose from " + actions));
    try {
      System.out.println(post(chosen));
      return 0;
    } catch (IOException | URISyntaxException | IllegalArgumentException e) {
      throw ClusterException.format(
          "no fault port answers at %s:%d (%s); only 'vedette demo' has one, and prints its number",
          host, port, e.getMessage());
    }
  }

  private String post(FaultAction chosen) throws IOException, URISyntaxException {
    URI path = new URI("http", null, host, port, chosen.path(), null, null);
    HttpURLConnection http =
        (HttpURLConnection) URI.create(path + query()).toURL().openConnection(Proxy.NO_PROXY);
    http.setRequestMethod("POST");
    http.setInstanceFollowRedirects(false);
    http.setConnectTimeout(CONNECT_TIMEOUT_MS);
    http.setReadTimeout((int) FaultPort.TIMEOUT.toMillis() + CONNECT_TIMEOUT_MS);
    if (password != null) {
      byte[] login = (":" + password).getBytes(StandardCharsets.UTF_8);
      http.setRequestProperty(
          "Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }
    return switch (http.getResponseCode()) {
      case HttpURLConnection.HTTP_OK -> read(http.getInputStream());
      case HttpURLConnection.HTTP_BAD_REQUEST ->
          throw new ClusterException(read(http.getErrorStream()));
      case HttpURLConnection.HTTP_UNAUTHORIZED ->
          throw new ClusterException("the password is missing or wrong; pass it with --password");
      default -> throw new IOException("HTTP status " + http.getResponseCode());
    };
  }

  private String query() {
    StringJoiner query = new StringJoiner("&", "?", "");
    add(query, "member", member);
    add(query, "key", key);
    add(query, "ms", ms);
    return query.toString();
  }

  private static void add(StringJoiner query, String name, String value) {
    if (value != null) {
      query.add(name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8));
    }
  }

  private static String read(InputStream body) throws IOException {
    try (body) {
      return body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }
}
