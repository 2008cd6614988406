package io.vedette.tests.process;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestWatcher;

/** Implements {@link BorrowsCluster} with one {@link ClusterPool} per JUnit launcher session. */
final class ClusterExtension implements ParameterResolver, TestWatcher, AfterAllCallback {
  private TestDeployment borrowed;
  private boolean hasFailed;

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestDeployment.class;
  }

  @Override
  public TestDeployment resolveParameter(ParameterContext parameter, ExtensionContext context) {
    if (borrowed == null) {
      Class<?> test = context.getRequiredTestClass();
      borrowed =
          pool(context)
              .borrow(test.getAnnotation(BorrowsCluster.class).value(), test.getSimpleName());
    }
    return borrowed;
  }

  @Override
  public void testFailed(ExtensionContext context, Throwable cause) {
    hasFailed = true;
  }

  /**
   * Stops the cluster after a failure, so that its files show the cause and no other class fails.
   */
  @Override
  public void afterAll(ExtensionContext context) {
    if (borrowed != null && (hasFailed || context.getExecutionException().isPresent())) {
      borrowed.close();
    }
  }

  private static ClusterPool pool(ExtensionContext context) {
    return context
        .getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, ExtensionContext.Namespace.GLOBAL)
        .computeIfAbsent(ClusterPool.class);
  }
}
