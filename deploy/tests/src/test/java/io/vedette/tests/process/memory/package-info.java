/** Tests of memory use and of limits on memory and other resources. */
package io.vedette.tests.process.memory;
