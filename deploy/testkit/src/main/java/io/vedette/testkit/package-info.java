/** Gives the tests of all modules their seeds and directories. No release contains this package. */
package io.vedette.testkit;
