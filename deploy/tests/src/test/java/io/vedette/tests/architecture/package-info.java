/**
 * Project-wide checks that need the classes of all modules: layering ({@link
 * io.vedette.tests.architecture.ArchitectureTest}), locale independence, the manual's list of
 * directives, and the deployment manifests.
 */
package io.vedette.tests.architecture;
