/** Tests of replication, failover and recovery. */
package io.vedette.tests.process.failover;
