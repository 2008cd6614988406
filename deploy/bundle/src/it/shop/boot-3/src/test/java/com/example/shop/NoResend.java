package com.example.shop;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.data.redis.LettuceClientOptionsBuilderCustomizer;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

@TestConfiguration
class NoResend {
  @Bean
  LettuceClientOptionsBuilderCustomizer failCommandsInFlight() {
    return options -> options.autoReconnect(false);
  }

  @Bean
  InitializingBean replaceClosedConnections(LettuceConnectionFactory connections) {
    return () -> connections.setValidateConnection(true);
  }
}
