package io.vedette.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

class PropertySeedHookTest {
  @Property(tries = 1)
  void aPropertyGetsTheFixedSeed(@ForAll long value) {}

  @AfterProperty
  void checkSeed(PropertyLifecycleContext context) {
    assertThat(context.attributes().seed()).contains(Long.toString(Seeds.one()));
  }
}
