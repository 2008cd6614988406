/** Implements {@code deploy/vedette test --explore}, which runs randomized tests with new seeds. */
package io.vedette.testkit.explore;
