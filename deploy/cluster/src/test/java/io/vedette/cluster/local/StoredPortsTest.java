package io.vedette.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.process.ClusterMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredPortsTest {
  /** The file that a node of a default cluster has written. */
  private static final String TOPOLOGY =
      """
      BAsSMTI3LjAuMC4xrMsCATwCAg5zaGFyZC0wAgD+/wE4DG5vZGUtMdtWhtB3TkIRBgxub2RlLTESMTI3LjAuMC4xjMsC
      EjEyNy4wLjAuMazLAgxub2RlLTISMTI3LjAuMC4xsMsCEjEyNy4wLjAuMdDLAgxub2RlLTMSMTI3LjAuMC4x1MsCEjEy
      Ny4wLjAuMfTLAgAAAEvAeyXS1uH7AAHd942L8cu8qUkAAYyaxJyYtOSZvgECAAIABhIxMjcuMC4wLjGAywIUc2VudGlu
      ZWwtMRIxMjcuMC4wLjGEywIUc2VudGluZWwtMhIxMjcuMC4wLjGIywIUc2VudGluZWwtMwAAABg0YmFsYW5jZS1hZnRl
      ci1taWxsaXNlY29uZHOAn0kuZG93bi1hZnRlci1taWxsaXNlY29uZHPQDyBmYWlsb3Zlci10aW1lb3V0oJwBGmZlYXR1
      cmUtbGV2ZWwISG1ham9yaXR5LWVsZWN0aW9uLWFmdGVyLW1pbGxpc2Vjb25kc+DUAypyZWRpcmVjdC1mb3JlaWduLWtl
      eXMCGnJlZGlzLXZlcnNpb26EmEA0cmVwbGFjZS1hZnRlci1taWxsaXNlY29uZHOAn0kQcmVwbGljYXMEInNjcmlwdC10
      aW1lb3V0LW1zwKkHMnNwcmVhZC1hZnRlci1taWxsaXNlY29uZHPAqQdGdW5jbGVhbi1lbGVjdGlvbi1hZnRlci1taWxs
      aXNlY29uZHMAADgAAAAAAAAAAAAAAA==
      """;

  @Test
  void takesThePortsFromAnyNodeWithATopology(@TempDir Path dir) throws IOException {
    assertThat(StoredPorts.in(dir, 3)).isEmpty();
    Files.writeString(Files.createDirectories(dir.resolve("data/node-1")).resolve("topology"), "?");
    Files.writeString(
        Files.createDirectories(dir.resolve("data/node-2")).resolve("topology"), TOPOLOGY);

    assertThat(StoredPorts.in(dir, 3).values())
        .hasSize(6)
        .contains(
            new ClusterMember(ProcessRole.NODE, "node-1", 21_190, 21_206, 0),
            new ClusterMember(ProcessRole.SENTINEL, "sentinel-1", 0, 21_184, 0));
  }
}
