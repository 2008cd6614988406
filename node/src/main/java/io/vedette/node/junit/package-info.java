/**
 * JUnit 5 support: {@link io.vedette.node.junit.VedetteExtension} provides an embedded server to an
 * application's tests.
 */
package io.vedette.node.junit;
