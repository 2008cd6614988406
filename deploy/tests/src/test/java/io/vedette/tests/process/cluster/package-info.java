/** Tests of the commands that create, change and upgrade a cluster. */
package io.vedette.tests.process.cluster;
