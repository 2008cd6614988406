package com.example.shop;

import io.vedette.node.junit.VedetteExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

class ServerTest implements ClientStateTests {
  @RegisterExtension static final VedetteExtension REDIS = new VedetteExtension();

  @Override
  public String uri() {
    return REDIS.uri();
  }
}
