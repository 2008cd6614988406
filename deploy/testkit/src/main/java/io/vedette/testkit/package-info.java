/** Chooses the seeds of the randomized tests of all modules. No release contains this package. */
package io.vedette.testkit;
