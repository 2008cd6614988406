/** Tests of what clients see: commands, libraries, blocking, transactions and bad input. */
package io.vedette.tests.process.client;
