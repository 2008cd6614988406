/**
 * Coverage-guided fuzz tests with Jazzer. {@link io.vedette.tests.fuzz.FuzzIT} runs the targets
 * {@link io.vedette.tests.fuzz.RequestParserFuzz} and {@link io.vedette.tests.fuzz.RestoreFuzz}.
 */
package io.vedette.tests.fuzz;
