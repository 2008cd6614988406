package io.vedette.drill.load;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.List;

/** Resolves the address that a client connects to. Called again for every new connection. */
public interface ClientRoute {
  Address find() throws IOException;

  static ClientRoute fixed(Address server) {
    return () -> server;
  }

  /** Asks the first reachable sentinel for the master, as Sentinel clients do. */
  static ClientRoute sentinels(List<Address> sentinels, ClientAccess access, String master) {
    return () -> {
      IOException unreachable = new IOException("no sentinel configured");
      for (Address sentinel : sentinels) {
        try (RespClient client = RespClient.connect(sentinel, 500, access)) {
          List<Reply> address = client.call("SENTINEL", "get-master-addr-by-name", master).items();
          if (address.size() == 2) {
            return new Address(address.get(0).text(), Integer.parseInt(address.get(1).text()));
          }
          unreachable = new IOException("no sentinel monitors " + master);
        } catch (IOException e) {
          unreachable = e;
        }
      }
      throw unreachable;
    };
  }
}
