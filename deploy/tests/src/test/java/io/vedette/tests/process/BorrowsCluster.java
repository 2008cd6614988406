package io.vedette.tests.process;

import io.vedette.testkit.SharedFixture;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Passes a shared cluster to the {@link TestDeployment} parameters of a class's methods. The class
 * gets a ready cluster without data, and may leave data, settings, users and dead processes behind.
 *
 * <p>A class that changes anything else, such as the shards or the members, must close the cluster.
 * It should run {@link #LAST}, because the next class has to start a new one.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@SharedFixture
@ExtendWith(ClusterExtension.class)
public @interface BorrowsCluster {
  /** The {@code @Order} of a class that closes the cluster. */
  int LAST = Integer.MAX_VALUE;

  ClusterKind value();
}
