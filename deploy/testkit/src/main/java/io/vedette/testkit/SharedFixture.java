package io.vedette.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an annotation that gives a test class processes which outlive the class. The suite runs the
 * classes whose annotations are equal one after the other, sorted by their {@code @Order}, in one
 * JUnit launcher session. The fixture must stop when that session closes.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.ANNOTATION_TYPE)
public @interface SharedFixture {}
