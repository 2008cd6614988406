package io.vedette.tests.application;

import java.util.List;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.annotation.Id;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.RedisHash;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.index.Indexed;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.repository.configuration.EnableRedisRepositories;
import org.springframework.data.repository.CrudRepository;

/** A typical small Spring application: a repository, a template and a script. */
final class SpringShop {
  private SpringShop() {}

  @RedisHash("orders")
  record Order(@Id String id, @Indexed String customer, int cents) {}

  interface Orders extends CrudRepository<Order, String> {
    List<Order> findByCustomer(String customer);
  }

  /** The beans that Spring Boot would auto-configure. */
  @Configuration(proxyBeanMethods = false)
  @EnableRedisRepositories(considerNestedRepositories = true)
  static class Beans {
    @Bean
    StringRedisTemplate redisTemplate(RedisConnectionFactory connections) {
      return new StringRedisTemplate(connections);
    }
  }

  /** Stores orders, reads them back and returns a summary. */
  static <T extends RedisConnectionFactory> String open(Class<T> type, T client) {
    try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
      context.registerBean("connections", type, () -> client);
      context.register(Beans.class);
      context.refresh();
      Orders orders = context.getBean(Orders.class);
      orders.save(new Order("17", "ann", 950));
      orders.save(new Order("18", "bob", 120));
      orders.save(new Order("19", "ann", 50));
      int cents = orders.findByCustomer("ann").stream().mapToInt(Order::cents).sum();
      orders.deleteById("18");
      Long twice =
          context
              .getBean(StringRedisTemplate.class)
              .execute(
                  RedisScript.of("return redis.call('INCRBY', KEYS[1], 21) * 2", Long.class),
                  List.of("counter"));
      return orders.count() + " orders, ann pays " + cents + ", the script says " + twice;
    }
  }
}
