/**
 * Tests over several hosts: network namespaces on one machine, each with its own address, whose
 * cables can be pulled. They need root.
 */
package io.vedette.tests.network;
