package io.vedette.tests.process.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.vedette.cli.command.VedetteCommand;
import io.vedette.client.Address;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * The first sentinel, node and proxy of a documented installation, as a cluster of one host. The
 * processes keep their passwords and secrets. Only addresses, directories and sizes are replaced.
 */
final class DocumentedInstallation implements AutoCloseable {
  static final String PASSWORD = "first-password";
  private static final Path PACKAGE = Checkout.resolve("deploy/package");

  /**
   * One process.
   *
   * @param variables the names of its environment variables
   */
  private record Program(List<String> arguments, Set<String> variables) {}

  private final Path directory;
  private final String database;
  private final Map<String, Program> programs = new TreeMap<>();
  private final Map<String, ProcessId> processes = new HashMap<>();
  private final int firstPort = Servers.ports(30);

  /**
   * @param kind {@code init}, {@code debian}, {@code compose}, {@code kubernetes} or {@code helm}
   */
  DocumentedInstallation(String kind) throws IOException {
    database = kind.equals("compose") ? "mymaster" : "vedette";
    directory = Files.createDirectories(TestDirectory.of("installation-" + kind));
    for (String role : List.of("node", "proxy", "sentinel")) {
      configure(role + ".conf", Files.readString(PACKAGE.resolve("config/" + role + ".conf")));
    }
    switch (kind) {
      case "init" -> init();
      case "debian" -> debian();
      case "compose" -> compose();
      case "kubernetes" -> {
        manifests(Files.readString(PACKAGE.resolve("kubernetes/nodes.yaml")));
        manifests(Files.readString(PACKAGE.resolve("kubernetes/sentinels.yaml")));
      }
      default -> helm();
    }
  }

  private String relocate(String text) {
    return text.replace("/etc/vedette/control.secret", "/dev/shm/vedette-control.secret")
        .replaceAll(
            "/etc/vedette|/dev/shm|/var/lib/vedette",
            Matcher.quoteReplacement(directory.toString()));
  }

  private void configure(String file, String text) throws IOException {
    Files.writeString(directory.resolve(file), relocate(text));
  }

  private void addServices() {
    for (String role : List.of("node", "proxy", "sentinel")) {
      add(
          List.of(role, "--config", "/etc/vedette/" + role + ".conf"),
          Set.of("VEDETTE_CONTROL_SECRET"));
    }
  }

  private void add(List<String> arguments, Set<String> variables) {
    programs.putIfAbsent(arguments.getFirst(), new Program(arguments, variables));
  }

  private void init() throws IOException {
    Path hosts = directory.resolve("hosts");
    assertThat(VedetteCommand.execute("init", "--hosts", "127.0.0.1", "--dir", hosts.toString()))
        .isZero();
    String generated = Files.readString(hosts.resolve("password")).strip();
    for (String file : List.of("node.conf", "proxy.conf", "sentinel.conf")) {
      configure(
          file,
          Files.readString(hosts.resolve("127.0.0.1").resolve(file)).replace(generated, PASSWORD));
    }
    addServices();
  }

  /**
   * Configures the Debian package's example files. They have no password, but their comments say
   * where to set one.
   */
  private void debian() throws IOException {
    for (String file : List.of("node.conf", "proxy.conf")) {
      configure(
          file,
          Files.readString(PACKAGE.resolve("config").resolve(file))
              .replace("# requirepass a-long-password", "requirepass " + PASSWORD));
    }
    addServices();
  }

  private void compose() throws IOException {
    JsonObject file =
        documents(
                Files.readString(PACKAGE.resolve("image/compose.yaml"))
                    .replace("${DATABASE_NAME:-vedette}", database))
            .getFirst();
    for (JsonElement service : file.getAsJsonObject("services").asMap().values()) {
      add(
          texts(service.getAsJsonObject().get("command")),
          service.getAsJsonObject().getAsJsonObject("environment").keySet());
    }
  }

  private void helm() throws IOException {
    RealTools.Output rendered =
        RealTools.run(
            List.of(
                RealTools.fromCache("helm", "helm").toString(),
                "template",
                PACKAGE.resolve("helm/vedette").toString(),
                "--set",
                "proxies.count=1,auth.existingSecret=password,controlSecret.existingSecret=control"));
    assertThat(rendered.status()).as(rendered.text()).isZero();
    manifests(rendered.text().substring(rendered.text().indexOf("---")));
  }

  private void manifests(String yaml) throws IOException {
    for (JsonObject document : documents(yaml)) {
      String kind = document.get("kind").getAsString();
      if (kind.equals("ConfigMap")) {
        for (Map.Entry<String, JsonElement> file : document.getAsJsonObject("data").entrySet()) {
          configure(file.getKey(), file.getValue().getAsString());
        }
      } else if (kind.equals("StatefulSet") || kind.equals("Deployment")) {
        JsonObject container =
            document
                .getAsJsonObject("spec")
                .getAsJsonObject("template")
                .getAsJsonObject("spec")
                .getAsJsonArray("containers")
                .get(0)
                .getAsJsonObject();
        add(
            texts(container.get("args")),
            container.getAsJsonArray("env").asList().stream()
                .map(it -> it.getAsJsonObject().get("name").getAsString())
                .collect(Collectors.toSet()));
      }
    }
  }

  private static List<JsonObject> documents(String yaml) {
    List<JsonObject> documents = new ArrayList<>();
    new Yaml()
        .loadAll(yaml)
        .forEach(it -> documents.add(new Gson().toJsonTree(it).getAsJsonObject()));
    return documents;
  }

  private static List<String> texts(JsonElement array) {
    return array.getAsJsonArray().asList().stream().map(JsonElement::getAsString).toList();
  }

  /**
   * Returns the first port of a role: RESP, then HTTP, control, the embedded proxy, and the replica
   * port.
   */
  private int port(String role) {
    return firstPort + 10 * List.of("node", "proxy", "sentinel").indexOf(role);
  }

  String database() {
    return database;
  }

  Address proxy() {
    return Address.local(programs.containsKey("proxy") ? port("proxy") : port("node") + 3);
  }

  List<Address> respPorts() {
    return Stream.concat(
            programs.keySet().stream().map(this::port),
            Stream.of(port("node") + 3, port("node") + 4))
        .map(Address::local)
        .toList();
  }

  List<Address> httpPorts() {
    return programs.keySet().stream().map(role -> Address.local(port(role) + 1)).toList();
  }

  List<Address> controlPorts() {
    return programs.keySet().stream().map(role -> Address.local(port(role) + 2)).toList();
  }

  /** Starts every process through the image's entry point. */
  void start() throws IOException {
    configure(
        "start", Files.readString(PACKAGE.resolve("image/start")).replace("exec vedette", "exec"));
    programs.keySet().forEach(this::start);
  }

  private void start(String role) {
    Program program = programs.get(role);
    List<String> wrapper = new ArrayList<>(List.of("env"));
    Map.of("VEDETTE_CONTROL_SECRET", "s".repeat(32), "VEDETTE_PASSWORD", PASSWORD)
        .forEach((name, value) -> {
          if (program.variables.contains(name)) {
            wrapper.add(name + "=" + value);
          }
        });
    wrapper.addAll(List.of("bash", directory.resolve("start").toString()));
    int port = port(role);
    String replicaPort = " --proxy-replica-port " + (port + 4);
    String local =
        String.format(
                Locale.ROOT,
                "--name %s-1 --bind 127.0.0.1 --http-port %d --control-port %d --sentinels 127.0.0.1:%d ",
                role,
                port + 1,
                port + 2,
                port("sentinel") + 2)
            + switch (role) {
              case "node" ->
                  "--announce-host 127.0.0.1 --port-base "
                      + port
                      + " --proxy-port "
                      + (port + 3)
                      + replicaPort;
              case "proxy" -> "--announce-host 127.0.0.1 --port " + port + replicaPort;
              default -> "--announce-ip 127.0.0.1 --quorum 1 --nodes 1 --replicas 0 --port " + port;
            };
    processes.put(
        role,
        Launcher.ofCheckout()
            .behind(wrapper.toArray(String[]::new))
            .start(
                directory.resolve(role + ".log"),
                Stream.concat(
                        program.arguments.stream().map(this::relocate), Stream.of(local.split(" ")))
                    .toList()));
  }

  @Override
  public void close() {
    processes.values().forEach(process -> process.signal("KILL"));
  }
}
